package dev.mainstay.operator.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.RecoveryPlan;
import dev.mainstay.api.v1alpha1.ProtectionStatus;
import dev.mainstay.api.v1alpha1.QuorumStatus;
import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.endpoint.report.Move;
import dev.mainstay.operator.etcd.SimulatedProber;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.etcd.recovery.RecoveryStep;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.web.StatusView.Mark;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeadlineTest {
  private static final List<Fate> FATES =
      List.of(Fate.UP, Fate.UP, Fate.UP, Fate.DOWN, Fate.HIDDEN, Fate.ISOLATED, Fate.LEARNER);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void stateFiguresAndSentenceAgreeWhileMembersComeAndGo(int seed) {
    var random = new Random(seed);
    int members = 3 + seed % 3;
    var prober = new SimulatedProber(SimulatedEtcd.withDown(members, 0)).rounds(3);
    for (int round = 0; round < 400; round++) {
      if (random.nextInt(3) == 0) {
        prober.sim.set(1 + random.nextInt(members - 1), FATES.get(random.nextInt(FATES.size())));
      }
      prober.sim.apiReachable = prober.sim.leader() != 0;
      assertAgreement(prober.rounds(1).status(), "seed " + seed + ", round " + round);
    }
  }

  private static void assertAgreement(EtcdTopologyStatus status, String when) {
    StatusView view = view(status);
    StatusView.Etcd etcd = view.etcd().getFirst();
    QuorumStatus quorum = status.quorum();
    int spare = quorum.participating() - quorum.required();
    String state = etcd.state().text();
    String tolerance = etcd.tolerance().text();
    String shown = when + ": " + state + ", " + tolerance + ", " + etcd.summary();
    assertThat(tolerance).as(shown).matches("\\d|none|not known");
    assertThat(etcd.summary()).as(shown).doesNotContainPattern("[13579] voters tolerate no more");
    if (List.of("Healthy", "Degraded", "AtRisk").contains(state)) {
      assertThat(spare).as(shown).isNotNegative();
    }
    if (state.equals("Healthy")) {
      assertThat(quorum.participating()).as(shown).isEqualTo(quorum.votingMembers());
      assertThat(tolerance).as(shown).isEqualTo(String.valueOf(quorum.faultToleranceNominal()));
      assertThat(
              status.disruption().reason().equals("ToleranceExhausted") && !tolerance.equals("0"))
          .as(shown)
          .isFalse();
    } else {
      assertThat(view.headline().verdict())
          .as(shown)
          .doesNotStartWith("Backups")
          .isNotEqualTo("All is well.");
    }
    assertThat(etcd.summary().contains("quorum is lost"))
        .as(shown)
        .isEqualTo(state.equals("QuorumLost"));
    if (tolerance.matches("\\d") && !state.equals("SplitBrain")) {
      assertThat(Integer.parseInt(tolerance)).as(shown).isLessThanOrEqualTo(spare);
      assertThat(etcd.summary())
          .as(shown)
          .contains(tolerance.equals("0") ? "losing one more" : tolerance + " more may fail");
    } else if (!state.equals("SplitBrain")) {
      assertThat(etcd.summary())
          .as(shown)
          .doesNotContainPattern("\\d more may fail|losing one more");
    }
  }

  @Test
  void lostQuorumLeadsToTheOneCommandAndKeepsTheRestBack() {
    // Given
    var steps =
        List.of(
            "Start them.",
            "Recover. The remaining steps are only for doing it without ssh.\nbash all.sh",
            "Rebuild.\nrecover rebuild --yes");
    var status = lostQuorum().withAdvice(null, new RecoveryPlan(null, null, null, null, steps));

    // When
    Headline top = view(status).headline();

    // Then
    assertThat(top.text()).startsWith("OUTAGE: etcd has lost its quorum.");
    assertThat(top.steps()).map(step -> step.commands()).containsExactly("", "bash all.sh");
    assertThat(top.further()).map(step -> step.commands()).containsExactly("recover rebuild --yes");
  }

  @ParameterizedTest
  @CsvSource({
    "Off, off, WARNING",
    "Failing, failing, BAD",
    "Starting, starting, UNKNOWN",
    "Working, late, WARNING"
  })
  void backupsThatDoNotWorkEndTheGreenVerdict(String state, String text, Mark mark) {
    // Given
    var status =
        new SimulatedProber(SimulatedEtcd.withDown(3, 0))
            .rounds(30)
            .status()
            .withProtection(new ProtectionStatus(state, "Do this.", null, null, true));

    // When
    StatusView view = view(status);

    // Then
    assertThat(view.etcd().getFirst().backups()).isEqualTo(new StatusView.Fact(text, mark));
    assertThat(view.headline().text())
        .startsWith("WARNING: Backups of etcd: " + text)
        .contains("1. Do this.");
  }

  @Test
  void longOutageHasItsLengthInMinutesAndItsCause() {
    // Given
    var status = lostQuorum();
    Instant lost = Instant.parse(status.history().getLast().time());
    var moves =
        List.of(
            new Move(lost.minusSeconds(5), "a", "cp-1 again", 163_227, null, "Interruption", false),
            new Move(lost.minusSeconds(600), "a", "cp-1 again", 250, null, "Interruption", false));

    // When
    var endpoint =
        OutageCauses.add(new EndpointReport("main", List.of(), List.of(), moves), reports(status));

    // Then
    assertThat(endpoint.moves())
        .map(move -> move.outage().orElseThrow() + " " + move.what())
        .containsExactly(
            "2 min 43 s Interruption, etcd had lost its quorum", "250 ms Interruption");
  }

  private static EtcdTopologyStatus lostQuorum() {
    var prober = new SimulatedProber(SimulatedEtcd.withDown(3, 0)).rounds(5);
    prober.sim.become(Fate.UP, Fate.DOWN, Fate.DOWN).apiReachable = false;
    return prober.rounds(15).status();
  }

  private static List<EtcdReport> reports(EtcdTopologyStatus status) {
    return List.of(new EtcdReport("main", "cp-3", null, null, false, status, null, List.of()));
  }

  private static StatusView view(EtcdTopologyStatus status) {
    return StatusView.of(PageSamples.of(List.of(), reports(status), PoolPage.EMPTY, Instant.EPOCH));
  }

  @Test
  void planStaysOnThePageBehindAWorseFinding() {
    // Given
    var plan = List.of(new RecoveryStep("Start.", ""), new RecoveryStep("Rejoin.", "rejoin"));

    // When
    Headline top =
        Headline.of(
            List.of(
                Finding.withPlan(Mark.WARNING, "Not finished.", plan),
                Finding.of(Mark.WARNING, "Backups fail.", "Free the disk."),
                Finding.of(Mark.BAD, "No API server is up.", "Read its log.")));

    // Then
    assertThat(top.steps()).map(RecoveryStep::text).containsExactly("Read its log.");
    assertThat(top.further())
        .map(RecoveryStep::text)
        .containsExactly("Start.", "Rejoin.", "Free the disk.");
  }

  @Test
  void nodeThatLosesPacketsRecommendsNoRecovery() {
    // Given
    var plan = new RecoveryPlan(null, null, null, null, List.of("Rebuild.\nrecover rebuild --yes"));
    var own = new EndpointReport.Node("cp-3", null, null, "It reaches no peer.", null, List.of());

    // When
    Headline top = headline(own, lostQuorum().withAdvice(null, plan));

    // Then
    assertThat(top.verdict()).startsWith("This node loses packets");
    assertThat(top.steps()).singleElement().asString().contains("follow no recovery plan");
  }

  @Test
  void membersThatAreGoneAreNamedBeforeThePlanExists() {
    // Given
    var prober = new SimulatedProber(SimulatedEtcd.withDown(3, 0)).rounds(5);
    prober.sim.become(Fate.UP, Fate.DOWN, Fate.DOWN).apiReachable = false;

    // When
    EtcdTopologyStatus status = prober.rounds(3).status();

    // Then
    assertThat(status.recoveryPlan()).isNull();
    assertThat(view(status).headline().text())
        .startsWith("OUTAGE: Too few members")
        .contains(" 1. Start etcd again on cp-2 and cp-3")
        .doesNotContain("Check that cp-1");
  }

  @Test
  void afterTheRebuildOnlyTheStepsThatBringMembersBackRemain() {
    // Given
    var steps =
        List.of(
            "Start them.",
            "Fetch.\nrecover() { :; }",
            "Rebuild.\nrecover rebuild --yes",
            "Rejoin.\nrecover rejoin 192.0.2.1",
            "Clean up.");
    var status =
        new SimulatedProber(SimulatedEtcd.withDown(3, 0))
            .rounds(30)
            .status()
            .withAdvice(null, new RecoveryPlan(null, null, null, null, steps));

    // When, Then
    assertThat(view(status).headline().text())
        .containsSubsequence("1. Fetch.", "2. Rejoin.", "Clean up.")
        .doesNotContain("Start them.", "Rebuild.");
  }

  @Test
  void deadNodeHasOneNextStep() {
    // Given
    var prober = new SimulatedProber(SimulatedEtcd.withDown(3, 0)).rounds(5);
    prober.sim.become(Fate.UP, Fate.DOWN, Fate.UP);
    var backups = new ProtectionStatus("Off", null, null, null, true);
    var silent = new EndpointReport.Node("cp-2", null, null, null, null, List.of());

    // When
    Headline top = headline(silent, prober.rounds(15).status().withProtection(backups));

    // Then
    assertThat(top.also()).contains("cp-2 does not report.");
    assertThat(top.steps()).singleElement().asString().contains("Check that cp-2 is switched on");
  }

  private static Headline headline(EndpointReport.Node node, EtcdTopologyStatus status) {
    var endpoint = new EndpointReport("main", List.of(), List.of(node), List.of());
    return StatusView.of(
            PageSamples.of(List.of(endpoint), reports(status), PoolPage.EMPTY, Instant.EPOCH))
        .headline();
  }
}
