package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.endpoint.SnapshotBuilder.NOW;
import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.Holders;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.FailoverHistory;
import dev.mainstay.operator.endpoint.observe.HolderObservation;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.protocol.report.PartialFailure;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.web.PageSamples;
import dev.mainstay.operator.web.StatusView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartialFailureTest {
  private static final String DEAF = "hears no peer";
  private static final AddressView SECOND_ANSWERS = new AddressView("cp-2", true, NOW, null);

  /** cp-1 is demoted and still has the address. cp-2 has taken over. */
  private static ObservedCluster demoted(int nodes) {
    return new ObservedCluster(nodes).holder("cp-1").holder("cp-2").says("cp-1", "cp-1", DEAF);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          NODES, WHO_NAMES_WHOM, FIRST_NODE, FOUND
          3,     1>1,            reports,    cp-1
          3,     1>1,            silent,     ''
          3,     2>1,            reports,    ''
          3,     2>1 3>1,        reports,    cp-1
          3,     2>1 3>1,        silent,     cp-1
          3,     2>1 3>1,        unknown,    cp-1
          3,     1>2 3>2,        silent,     ''
          2,     2>1,            silent,     ''
          5,     2>1 3>1,        silent,     ''
          5,     2>1 3>1 4>1,    silent,     cp-1
          5,     2>5 3>5 4>5,    unknown,    cp-5
          """)
  void nodeIsNamedByItselfOrByAMajority(int nodes, String views, String first, String found) {
    // Given
    var cluster = new ObservedCluster(nodes);
    for (String view : views.split(" ", -1)) {
      cluster.says("cp-" + view.charAt(0), "cp-" + view.charAt(2), DEAF);
    }
    if (first.equals("silent")) {
      cluster.dead("cp-1");
    } else if (first.equals("unknown")) {
      cluster.neverReported("cp-1");
    }

    // Then
    assertThat(cluster.view(SECOND_ANSWERS).partialFailures(NOW).evidence())
        .isEqualTo(found.isEmpty() ? Map.of() : Map.of(found, DEAF));
  }

  @Test
  void demotedNodeIsNoWitness() {
    // Given
    var nodes =
        new TreeMap<>(
            new ObservedCluster(3).says("cp-3", "cp-2", DEAF).view(SECOND_ANSWERS).nodes());
    var both =
        List.of(
            new PartialFailure(ip("192.0.2.11"), true, DEAF),
            new PartialFailure(ip("192.0.2.12"), false, DEAF));
    nodes.put(
        "cp-1",
        new NodeObservation("cp-1", nodes.get("cp-1").report().withPartialFailures(both), NOW, 0));

    // Then
    assertThat(PartialFailures.of(nodes.values(), NOW).evidence()).containsOnlyKeys("cp-1");
  }

  @ParameterizedTest(name = "{0} nodes")
  @CsvSource({"3, 2/3, False PartialFailure", "5, 4/5, True AnotherNodeMayFail"})
  void statusNamesNodeAndEvidence(int nodes, String ready, String tolerant) {
    // When
    var status =
        demoted(nodes).doubtFor(60).after(new ObservedCluster(nodes).holder("cp-1").status());

    // Then
    assertThat(ObservedCluster.truths(status))
        .containsEntry("Ready", "False PartialFailure")
        .containsEntry("FaultTolerant", tolerant)
        .containsEntry("Available", "True Answering")
        .containsEntry("HolderUnique", "True OneHolder");
    assertThat(List.of("Ready", "FaultTolerant"))
        .allSatisfy(
            type ->
                assertThat(ObservedCluster.condition(status, type).message())
                    .contains("cp-1 " + DEAF));
    assertThat(status.holder()).isEqualTo("cp-2");
    assertThat(status.readyNodes()).isEqualTo(ready);
    assertThat(status.nodes().getFirst().partialFailure()).isEqualTo(DEAF);
    assertThat(status.nodes().getFirst().role()).hasToString("Fault");
  }

  @Test
  void evidenceFitsTheSchemaAndOneLine() {
    var status = demoted(3).says("cp-1", "cp-1", "a\nb ".repeat(1000)).status();

    assertThat(status.nodes().getFirst().partialFailure())
        .hasSizeBetween(200, 256)
        .doesNotContain("\n");
  }

  @Test
  void demotedNodeThatStillAnswersArpIsASecondHolder() {
    var status = demoted(3).holderThatHears("cp-2", "02:00:00:00:00:11").status();

    assertThat(ObservedCluster.truths(status))
        .containsEntry("HolderUnique", "False SeveralHolders");
  }

  @ParameterizedTest
  @CsvSource({"0, Check that cp-1 receives packets", "2, 'Repair it, or power it off.'"})
  void adviceForASilentSecondHolderFitsADeafNode(int witnesses, String advice) {
    // Given
    var cluster = new ObservedCluster(3).holderThatHears("cp-2", "02:00:00:00:00:11");
    List.of("cp-2", "cp-3").subList(0, witnesses).forEach(n -> cluster.says(n, "cp-1", DEAF));

    // When
    var status = cluster.dead("cp-1").status();

    // Then
    assertThat(ObservedCluster.condition(status, "HolderUnique").message()).contains(advice);
  }

  @Test
  void eventComesOnceAlsoIfTheConditionsWereFalseBefore() {
    // Given
    var first = demoted(3).status();
    var second =
        demoted(3).says("cp-1", "cp-1", "recovers").says("cp-3", "cp-3", DEAF).after(first);

    // Then
    assertThat(EventTexts.of(first, second))
        .containsExactly(
            new EventTexts.Item(
                false, EndpointReason.PARTIAL_FAILURE, PartialFailures.message("cp-3", DEAF)));
  }

  @ParameterizedTest(name = "{1} of {0} nodes: {2}")
  @CsvSource({
    "3, cp-1, TRUE",
    "3, cp-2, FALSE",
    "3, cp-3, FALSE",
    "5, cp-1, TRUE",
    "5, cp-2, TRUE"
  })
  void brokenNodeIsNoSpareAndMayItselfGoDown(int nodes, String lost, ConditionStatus survives) {
    EndpointView view = demoted(nodes).view(SECOND_ANSWERS);

    assertThat(FaultTolerance.ifLost("main", view, lost, Set.of(), NOW).survives())
        .isEqualTo(survives);
    assertThat(FaultTolerance.doesWithout("main", view, lost, Set.of(), NOW))
        .isEqualTo(survives == ConditionStatus.TRUE);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          OWN_PROBE, DOWN_SECONDS, THIRD_REPLICA, ANSWERING
          cp-1,      0,            answered,      true
          cp-1,      0,            silent,
          cp-2,      60,           answered,      true
          cp-2,      4,            unanswered,    false
          cp-2,      4,            silent,        true
          cp-2,      60,           silent,
          """)
  void leaderOnTheBrokenNodeReliesOnTheOthers(
      String own, int down, String third, Boolean answering) {
    // Given
    EndpointView view =
        demoted(3)
            .view(new AddressView(own, down == 0, NOW, down == 0 ? null : NOW.minusSeconds(down)));
    HolderObservation other =
        demoted(3).view(new AddressView("cp-2", third.equals("answered"), NOW, null)).holders(NOW);

    // When
    Holders holders =
        holders(view, "cp-1", third.equals("silent") ? Map.of() : Map.of("cp-3", other));

    // Then
    assertThat(Optional.ofNullable(holders.answers().get(VIP)).map(AddressView::answering))
        .isEqualTo(Optional.ofNullable(answering));
    assertThat(holders.agreed()).containsEntry(VIP, Optional.of("cp-2"));
    assertThat(holders.doubt()).isEmpty();
    assertThat(holders.oneSided()).isEmpty();
  }

  @Test
  void replicaOnTheBrokenNodeDoesNotContradictTheLeader() {
    HolderObservation muted =
        demoted(3).view(new AddressView("cp-1", true, NOW, null)).holders(NOW);

    assertThat(holders(demoted(3).view(SECOND_ANSWERS), "cp-3", Map.of("cp-1", muted)).doubt())
        .isEmpty();
  }

  private static Holders holders(
      EndpointView view, String self, Map<String, HolderObservation> peers) {
    return Holders.of(List.of(VIP), view.nodes().keySet(), view, NOW, self, peers, Map.of());
  }

  @Test
  void pagesNameTheNodeAndShowOneHolder() {
    // Given
    EndpointView view = demoted(3).view(SECOND_ANSWERS);
    var reports = List.of(EndpointReport.of("main", view, List.of(), NOW));

    // When
    StatusView browser = StatusView.of(PageSamples.of(reports, List.of(), PoolPage.EMPTY, NOW));

    // Then
    assertThat(browser.text()).contains("node cp-1 " + DEAF, "cp-1  PARTIAL FAILURE");
    assertThat(browser.addresses().getFirst().remarks())
        .containsExactly(PartialFailures.message("cp-1", DEAF));
    assertThat(browser.nodes())
        .extracting(node -> node.role().text())
        .containsExactly("partial failure", "holder", "can take over");
    assertThat(EndpointMetrics.holders(view, VIP)).isEqualTo(1);
  }

  @Test
  void moveHasTheCauseAndIsNotCountedAgainAfterTheRepair() {
    // Given
    EndpointView view =
        demoted(3)
            .says("cp-2", "cp-1", DEAF)
            .says("cp-3", "cp-1", DEAF)
            .dead("cp-1")
            .view(SECOND_ANSWERS);
    var plan = Plans.of(Specs.with(""), Plans.instance(VIP, 51, 3, false));
    var moves =
        List.of(
            new Transition(VIP, "cp-1", "cp-2", NOW.minusSeconds(90), 9000, 9, "cp-3"),
            new Transition(VIP, "cp-1", "cp-2", NOW.minusSeconds(5), 0, 0, "cp-1"));

    // When
    var status =
        FailoverHistory.merge(
            null, moves, NOW, move -> MoveCause.observed(move, plan, view, NOW, "Keepalived"));

    // Then
    assertThat(status.total()).isEqualTo(1);
    assertThat(status.last().cause()).isEqualTo("PartialFailure");
  }
}
