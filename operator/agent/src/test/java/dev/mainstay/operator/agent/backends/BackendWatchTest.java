package dev.mainstay.operator.agent.backends;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.ConfigBuilder.kubeVip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.node.Machine;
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
import java.util.stream.IntStream;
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
  private final List<String> commands = new ArrayList<>();
  private final List<Integer> probedPorts = new ArrayList<>();
  @TempDir private Path folder;
  private HeldAddresses held;
  private BackendWatch watch;
  private StoppedMemberWatch members;
  private long endedAt;
  private int checkMillis;

  /** What a handshake with cp-2 gives, by its port and the time of its start. */
  private BiFunction<Integer, Long, Handshakes.Result> cp2 = (p, t) -> Handshakes.Result.ACCEPTED;

  private BiFunction<String, Long, String> checks = (name, millis) -> READY;
  private LongFunction<List<String>> down = millis -> List.of();

  @BeforeEach
  void start() throws IOException {
    Machine machine = node.machine(folder);
    keepalived().activate(folder);
    held = new HeldAddresses(machine);
    watch = new BackendWatch(machine, held, new FakeNetwork(), new Balancers(), Runnable::run);
    var balancers = new Balancers();
    members =
        new StoppedMemberWatch(
            machine,
            new FakeNetwork(),
            balancers,
            () ->
                new BackendStates(
                    balancers.backends(), commands.isEmpty() ? Set.of() : Set.of("cp-2")),
            Runnable::run);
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

  @Test
  void newHolderMarksTheDeadOneDownAfterOneHandshake() {
    cp2 = (port, millis) -> Handshakes.Result.SILENT;

    hold(1);

    assertThat(commands).containsExactly("down cp-2", "end cp-2");
    assertThat(endedAt).isEqualTo(1200);
  }

  @Test
  void wakeUpWaitsForTheFirstProbesButNotForEver() {
    // Given
    node.add("192.0.2.100/32", "eth0");
    held.update(node.links());

    // When
    watch.awaitFirstProbes();
    long withoutProbes = node.millis();
    run(1);
    long probed = node.millis();
    watch.awaitFirstProbes();

    // Then
    assertThat(withoutProbes).isEqualTo(400);
    assertThat(node.millis()).isEqualTo(probed);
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

  @ParameterizedTest(name = "{0}: ended {3}")
  @CsvSource({
    "without etcd, 'HTTP/1.1 500 x\\[-]etcd failed\\[+]shutdown ok', ACCEPTED, true",
    "frozen, '', ACCEPTED, true",
    "shutting down, 'HTTP/1.1 500 x\\[-]shutdown failed: reason withheld', ACCEPTED, false",
    "finishing its requests, 'HTTP/1.1 503 x', REFUSED, false",
    "refusing the check, 'HTTP/1.1 401 Unauthorized', ACCEPTED, false",
    "ready again, 'HTTP/1.1 200 OK', ACCEPTED, false"
  })
  void serverThatIsDownLosesItsConnectionsOnlyIfItCannotServe(
      String what, String answer, Handshakes.Result port, boolean ended) {
    cp2 = (p, millis) -> port;
    down = millis -> millis >= 2000 ? List.of("cp-2") : List.of();
    checks = (name, millis) -> name.equals("cp-2") ? answer.replace('\\', '\n') : READY;

    hold(60_000);

    assertThat(commands).as(what).isEqualTo(ended ? List.of("down cp-2", "end cp-2") : List.of());
    assertThat(endedAt).isEqualTo(ended ? 2000 + FailingServerWatch.FAILING_MILLIS : 0);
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
    checkMillis = 2500;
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
    checkMillis = delay;
    checks =
        (name, millis) ->
            (name.equals("cp-2") ? millis >= from && millis < until : millis < othersUntil)
                ? NO_ETCD
                : READY;

    members.step(Set.of("cp-2"));
    members.step(Set.of("cp-2"));

    assertThat(commands).as(what).isEqualTo(end > 0 ? List.of("down cp-2", "end cp-2") : List.of());
    assertThat(endedAt).isEqualTo(end);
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
    for (long end = node.millis() + millis; node.millis() < end; ) {
      List<String> names = down.apply(node.millis());
      watch.update(Map.of("a", new LoadBalancer(true, 3, "hash", true, Map.of(), names)));
      var _ = watch.step();
      node.sleep(BackendWatch.INTERVAL_MILLIS - node.millis() % BackendWatch.INTERVAL_MILLIS);
    }
  }

  private final class FakeNetwork implements Network {
    @Override
    public Handshakes.Result handshake(InetSocketAddress to, int timeoutMillis) {
      var one = new FakeHandshakes();
      one.start(to);
      return one.await(timeoutMillis);
    }

    @Override
    public Handshakes handshakes() {
      return new FakeHandshakes();
    }
  }

  private final class FakeHandshakes implements Handshakes {
    private Result result = Result.SILENT;

    @Override
    public void start(InetSocketAddress to) {
      probedPorts.add(to.getPort());
      if (result == Result.SILENT) {
        boolean second = to.getAddress().getHostAddress().equals("192.0.2.12");
        result = second ? cp2.apply(to.getPort(), node.millis()) : Result.ACCEPTED;
      }
    }

    @Override
    public Result await(long millis) {
      node.sleep(result == Result.SILENT ? millis : 0);
      return result;
    }

    @Override
    public void close() {}
  }

  private final class Balancers implements LoadBalancers {
    @Override
    public List<Backend> backends() {
      return Backend.parse("cp-1 192.0.2.11 6443\ncp-2 192.0.2.12 6443\ncp-3 192.0.2.13 6443\n");
    }

    @Override
    public String check(Backend backend, Duration timeout) {
      node.sleep(Math.min(checkMillis, timeout.toMillis()));
      return checkMillis > timeout.toMillis() ? "" : checks.apply(backend.name(), node.millis());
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
    public void disable(Backend backend) {
      commands.add("disable " + backend.name());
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
      return commands.add("enable " + backend.name());
    }

    @Override
    public void endConnections(Backend backend) {
      commands.add("end " + backend.name());
      endedAt = node.millis();
    }
  }
}
