package dev.mainstay.operator.agent.backends;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.ConfigBuilder.kubeVip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** cp-1 has the address and watches three API servers, in simulated time. */
class BackendWatchTest {
  private static final String READY = "HTTP/1.1 200 OK\r\n\r\nok";
  private static final String NO_ETCD =
      "HTTP/1.1 500 Internal Server Error\r\n\r\n[-]etcd failed: reason withheld\n[+]shutdown ok\n";

  private final FakeNode node = new FakeNode();
  @AutoClose private final SimulatedThreads time = new SimulatedThreads();
  private final List<String> commands = new ArrayList<>();
  private final List<Integer> probedPorts = new ArrayList<>();
  private final List<Long> checkedAt = new ArrayList<>();
  @TempDir private Path folder;
  private HeldAddresses held;
  private ApiServers servers;
  private BackendWatch watch;
  private StoppedMemberWatch members;
  private long endedAt;
  private long frozenUntil;
  private boolean noThreads;
  private ToIntFunction<String> checkMillis = name -> 0;

  /** What a handshake with cp-2 gives, by its port and the time of its start. */
  private BiFunction<Integer, Long, Handshakes.Result> cp2 = (p, t) -> Handshakes.Result.ACCEPTED;

  private LongFunction<Handshakes.Result> cp3 = millis -> Handshakes.Result.ACCEPTED;
  private boolean balancerAnswers = true;
  private BiFunction<String, Long, String> checks = (name, millis) -> READY;
  private LongFunction<List<String>> down = millis -> List.of();

  @BeforeEach
  void start() throws IOException {
    EndpointAgentContext machine =
        new EndpointAgentContext(node, new RunFolder(folder), new PortSlot(0), time, node.log::add);
    keepalived().activate(folder);
    held = new HeldAddresses(machine);
    var balancers = new Balancers();
    servers = new ApiServers(machine, balancers, time);
    var network = new FakeNetwork(time, this::handshake);
    watch = new BackendWatch(machine, held, network, balancers, servers, this::startThread);
    members = new StoppedMemberWatch(time, servers, time);
  }

  static IntStream moments() {
    return IntStream.range(0, 20).map(i -> 2000 + 25 * i);
  }

  @ParameterizedTest
  @MethodSource("moments")
  void deadNodeLosesItsConnectionsOnceWithinTwoSeconds(int death) {
    cp2 = (port, millis) -> silentIf(millis >= death);

    hold(20_000);

    assertThat(commands).containsExactly("down cp-2", "end cp-2");
    assertThat(endedAt - death).isLessThan(2000);
  }

  @ParameterizedTest
  @MethodSource("moments")
  void oneSecondOfPacketLossEndsNothing(int start) {
    cp2 = (port, millis) -> silentIf(millis >= start && millis <= start + 1000);

    hold(20_000);

    assertThat(commands).containsExactly("down cp-2", "up cp-2");
  }

  @ParameterizedTest
  @MethodSource("moments")
  void outageOfTheOwnLinkEndsNothingAlsoIfOnePeerReturnsLater(int start) {
    cp2 = (port, millis) -> silentIf(millis >= start && millis <= start + 2900);
    cp3 = millis -> silentIf(millis >= start && millis <= start + 1900);

    hold(20_000);

    assertThat(commands).containsExactlyInAnyOrder("down cp-2", "down cp-3", "up cp-2", "up cp-3");
  }

  @Test
  void twoDeadNodesLoseTheirConnectionsAfterFiveSeconds() {
    cp2 = (port, millis) -> Handshakes.Result.SILENT;
    cp3 = millis -> Handshakes.Result.SILENT;

    hold(20_000);

    assertThat(commands).containsExactly("down cp-2", "down cp-3", "end cp-2", "end cp-3");
    assertThat(endedAt).isBetween(5000L, 5100L);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the load balancers are silent, false, ''",
    "they list the others as up but pass no check on, true, ''",
    "the others have lost etcd, true, HTTP/1.1 500 x"
  })
  void deadNodeKeepsItsConnectionsUntilAnotherServerHasAnswered(
      String what, boolean listed, String answer) {
    hold(1000);
    balancerAnswers = listed;
    checks = (name, millis) -> answer;
    cp2 = (port, millis) -> Handshakes.Result.SILENT;

    run(10_000);
    assertThat(commands).as(what).doesNotContain("end cp-2");

    balancerAnswers = true;
    checks = (name, millis) -> READY;
    run(1500);
    assertThat(commands).containsExactly("down cp-2", "end cp-2");
  }

  @Test
  void noCheckIsMadeWhileAllIsWellOrAfterTheClosing() {
    cp2 = (port, millis) -> silentIf(millis >= 5000);
    down = millis -> millis >= 6000 ? List.of("cp-2") : List.of();

    hold(60_000);

    assertThat(checkedAt).isNotEmpty().allMatch(millis -> millis > 5000 && millis < 7000);
  }

  @Test
  void newHolderMarksTheDeadOneDownAfterOneHandshake() {
    cp2 = (port, millis) -> Handshakes.Result.SILENT;

    hold(1500);

    assertThat(commands).containsExactly("down cp-2", "end cp-2");
    assertThat(endedAt).isEqualTo(1200);
  }

  @Test
  void closingThatALoadBalancerMissedIsRepeatedOnceASecond() {
    cp2 = (port, millis) -> Handshakes.Result.SILENT;
    frozenUntil = 4000;

    hold(20_000);

    assertThat(commands)
        .containsExactly("down cp-2", "end cp-2", "end cp-2", "end cp-2", "end cp-2");
    assertThat(endedAt).isEqualTo(4000);
    assertThat(node.log).filteredOn(line -> line.contains("does not answer")).hasSize(1);
  }

  @Test
  void probesGoOnAfterNoThreadCouldBeStarted() {
    cp2 = (port, millis) -> Handshakes.Result.SILENT;
    noThreads = true;
    assertThatThrownBy(() -> hold(1)).isInstanceOf(OutOfMemoryError.class);

    noThreads = false;
    run(1500);

    assertThat(commands).containsExactly("down cp-2", "end cp-2");
  }

  @Test
  void wakeUpWaitsForTheFirstProbesButNotForEver() {
    // Given
    node.add("192.0.2.100/32", "eth0");
    held.update(node.links());

    // When
    watch.awaitFirstProbes();
    long withoutProbes = time.millis();
    run(1);
    long probed = time.millis();
    watch.awaitFirstProbes();

    // Then
    assertThat(withoutProbes).isEqualTo(400);
    assertThat(time.millis()).isEqualTo(probed);
  }

  @Test
  void firewallInFrontOfMainstaysOwnPortEndsNothing() {
    cp2 = (port, millis) -> silentIf(port != 6443);

    hold(20_000);

    assertThat(commands).isEmpty();
  }

  @Test
  void apiServersPortIsLeftAloneWhileTheNodeAnswers() {
    hold(1);
    probedPorts.clear();

    run(10_000);

    assertThat(probedPorts).containsOnly(9443);
  }

  @Test
  void lastServerKeepsItsConnectionsEvenIfItsNodeIsSilent() {
    cp2 = (port, millis) -> Handshakes.Result.SILENT;
    down = millis -> List.of("cp-1", "cp-3");
    checks = (name, millis) -> NO_ETCD;

    hold(20_000);

    assertThat(commands).isEmpty();
  }

  @Test
  void nodeWithoutTheAddressProbesNothing() {
    cp2 = (port, millis) -> Handshakes.Result.SILENT;

    run(20_000);

    assertThat(probedPorts).isEmpty();
    assertThat(watch.step()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"3000, up cp-2", "99000, end cp-2"})
  void standbyNodeOfKubeVipTellsPacketLossFromADeadNode(int silentUntil, String verdict)
      throws IOException {
    kubeVip("192.0.2.100", "eth0").activate(folder);
    cp2 = (port, millis) -> silentIf(millis >= 2000 && millis <= silentUntil);

    run(4000);

    assertThat(commands).containsExactly("down cp-2", verdict);
    assertThat(watch.step()).isTrue();
  }

  /** An answer of 503 comes from the load balancer, if it gets no TLS connection. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "without etcd, 'HTTP/1.1 500 x\\[-]etcd failed\\[+]shutdown ok', 0, 7000",
    "frozen, 'HTTP/1.1 503 x', 3000, 7200",
    "hangs after the handshake, 'HTTP/1.1 504 x', 3000, 7200",
    "shutting down, 'HTTP/1.1 500 x\\[-]shutdown failed: reason withheld', 0, 0",
    "finishing its requests with a closed port, 'HTTP/1.1 503 x', 0, 0",
    "too slow for an older configuration, 'HTTP/1.1 503 x', 500, 0",
    "refusing the check, 'HTTP/1.1 401 Unauthorized', 0, 0",
    "ready again, 'HTTP/1.1 200 OK', 0, 0"
  })
  void serverThatIsDownLosesItsConnectionsOnlyIfItCannotServe(
      String what, String answer, int after, int end) {
    down = millis -> millis >= 2000 ? List.of("cp-2") : List.of();
    checkMillis = name -> name.equals("cp-2") ? after : 0;
    checks = (name, millis) -> name.equals("cp-2") ? answer.replace('\\', '\n') : READY;

    hold(60_000);

    assertThat(commands).as(what).isEqualTo(end > 0 ? List.of("down cp-2", "end cp-2") : List.of());
    assertThat(endedAt).isEqualTo(end);
  }

  /** All servers fail until etcd has a leader again, and cp-2 for some seconds more. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "election that the checks of the others miss, 10000, 99000, 12000",
    "election that they notice late, 10000, 8000, 12000",
    "return of a lost quorum, 40000, 4000, 44500"
  })
  void failureOfAllServersEndsNothing(String what, int leader, int othersDown, int cp2Ready) {
    checks = (name, millis) -> millis < (name.equals("cp-2") ? cp2Ready : leader) ? NO_ETCD : READY;
    down =
        millis ->
            millis >= othersDown && millis < leader
                ? List.of("cp-1", "cp-2", "cp-3")
                : millis < cp2Ready + 1500 ? List.of("cp-2") : List.of();

    hold(60_000);

    assertThat(commands).as(what).isEmpty();
  }

  @ParameterizedTest(name = "cp-2 is ready: {0}")
  @CsvSource({"true", "false"})
  void slowAnswersAreWaitedFor(boolean ready) {
    checkMillis = name -> 2500;
    down = millis -> List.of("cp-2");
    checks = (name, millis) -> ready || !name.equals("cp-2") ? READY : NO_ETCD;

    hold(60_000);

    assertThat(commands.contains("end cp-2")).isEqualTo(!ready);
  }

  @Test
  void serverThatFailsAgainLosesItsConnectionsAgain() {
    down = millis -> millis % 20_000 < 10_000 ? List.of("cp-2") : List.of();
    checks = (name, millis) -> down.apply(millis).contains(name) ? NO_ETCD : READY;

    hold(40_000);

    assertThat(commands).containsExactly("down cp-2", "end cp-2", "down cp-2", "end cp-2");
    assertThat(endedAt).isEqualTo(25_000);
  }

  /** The times count from the signal. This node has no virtual IP. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "needs its member, 0, 99000, 0, ACCEPTED, 0, 1100",
    "repeats a good result at first, 3000, 99000, 0, ACCEPTED, 0, 4100",
    "uses other members too, 0, 0, 0, ACCEPTED, 0, 0",
    "repeats the failure of an election, 0, 1000, 0, ACCEPTED, 0, 0",
    "fails like the others, 0, 4000, 4000, ACCEPTED, 0, 0",
    "is as slow as the others, 0, 0, 0, ACCEPTED, 1500, 0",
    "shuts down, 0, 99000, 0, REFUSED, 0, 0"
  })
  void serverWhoseMemberRefusesLosesItsConnectionsEarlyOnlyIfItFailsAlone(
      String what,
      int from,
      int until,
      int othersUntil,
      Handshakes.Result port,
      int delay,
      int end) {
    cp2 = (p, millis) -> port;
    checkMillis = name -> delay;
    down = millis -> commands.isEmpty() ? List.of() : List.of("cp-2");
    checks =
        (name, millis) ->
            (name.equals("cp-2") ? millis >= from && millis < until : millis < othersUntil)
                ? NO_ETCD
                : READY;
    report();

    members.step(Set.of("cp-2"));
    members.step(Set.of("cp-2"));
    run(10_000);

    assertThat(commands).as(what).isEqualTo(end > 0 ? List.of("down cp-2", "end cp-2") : List.of());
    assertThat(endedAt).isEqualTo(end);
  }

  private void startThread(Runnable task) {
    if (noThreads) {
      throw new OutOfMemoryError("unable to create native thread");
    }
    time.execute(task);
  }

  private static Handshakes.Result silentIf(boolean silent) {
    return silent ? Handshakes.Result.SILENT : Handshakes.Result.ACCEPTED;
  }

  private void hold(int millis) {
    node.add("192.0.2.100/32", "eth0");
    held.update(node.links());
    run(millis);
  }

  private void run(int millis) {
    for (long end = time.millis() + millis; time.millis() < end; ) {
      report();
      var _ = watch.step();
      if (time.millis() % 1000 == 0) {
        servers.enforce();
      }
      time.sleep(BackendWatch.INTERVAL_MILLIS - time.millis() % BackendWatch.INTERVAL_MILLIS);
    }
  }

  private void report() {
    List<String> names = down.apply(time.millis());
    watch.update(Map.of("a", new LoadBalancer(balancerAnswers, 3, "hash", true, Map.of(), names)));
  }

  private Handshakes.Result handshake(InetSocketAddress to) {
    probedPorts.add(to.getPort());
    return to.getAddress().getHostAddress().equals("192.0.2.12")
        ? cp2.apply(to.getPort(), time.millis())
        : cp3.apply(time.millis());
  }

  private final class Balancers implements LoadBalancers {
    @Override
    public List<Backend> backends() {
      return Backend.parse("cp-1 192.0.2.11 6443\ncp-2 192.0.2.12 6443\ncp-3 192.0.2.13 6443\n");
    }

    @Override
    public String check(Backend backend, Duration timeout) {
      checkedAt.add(time.millis());
      if (backend.name().equals("cp-2")
          && cp2.apply(6443, time.millis()) == Handshakes.Result.REFUSED) {
        return "HTTP/1.1 503 Service Unavailable";
      }
      int needed = checkMillis.applyAsInt(backend.name());
      time.sleep(Math.min(needed, timeout.toMillis()));
      return needed > timeout.toMillis() ? "" : checks.apply(backend.name(), time.millis());
    }

    @Override
    public void markDown(Backend backend) {
      commands.add("down " + backend.name());
    }

    @Override
    public void markUp(Backend backend) {
      commands.add("up " + backend.name());
    }

    @Override
    public boolean disable(Backend backend) {
      return commands.add("disable " + backend.name());
    }

    @Override
    public boolean drain(Backend backend) {
      return commands.add("drain " + backend.name());
    }

    @Override
    public boolean allowRoutes(boolean allowed) {
      return commands.add("routes " + allowed);
    }

    @Override
    public boolean enable(Backend backend) {
      return true;
    }

    @Override
    public boolean endConnections(Backend backend) {
      endedAt = time.millis();
      commands.add("end " + backend.name());
      return endedAt >= frozenUntil;
    }
  }
}
