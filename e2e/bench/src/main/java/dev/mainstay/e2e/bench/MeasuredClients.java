package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.bench.result.ClientKind;
import dev.mainstay.e2e.bench.result.ClientTimes;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.clients.Client;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.Gap;
import dev.mainstay.e2e.clients.NodeComponents;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.RealClients.Connection;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.clients.Watch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All clients of one run of the benchmark. */
final class MeasuredClients implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(ClientTimes.LIMIT_SECONDS);

  /** kube-proxy may still wait for its own ping after the fault of the previous run. */
  private static final Duration READY_LIMIT = Duration.ofMinutes(3);

  private static final List<Planned> PLAN =
      Stream.of(
              group(ClientKind.HOST_WATCH, Route.HOST, 3),
              group(ClientKind.POD_WATCH, Route.POD, 3),
              group(ClientKind.QUIET_WATCH, Route.HOST, 2),
              group(ClientKind.QUIET_WATCH, Route.POD, 2),
              group(ClientKind.SERVICE_WATCH, Route.SERVICE, 3),
              group(ClientKind.WRITER, Route.HOST, 1))
          .flatMap(group -> group)
          .toList();

  /** In a dual-stack cluster, the second address gets the same clients. */
  private static final List<Planned> HOST_PLAN =
      hostPlan(ClientKind.HOST_WATCH, ClientKind.QUIET_WATCH);

  private static final List<Planned> SECOND_PLAN =
      hostPlan(ClientKind.SECOND_WATCH, ClientKind.SECOND_QUIET_WATCH);

  private final Installation installation;
  private final List<Planned> plan;
  private final RealClients clients;
  private final NodeComponents components;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Opened> opened = new ArrayList<>();
  private final Map<ClientKind, Future<Gap>> reactions = new EnumMap<>(ClientKind.class);
  private boolean withComponents;

  /** The first client of each group is connected to the API server of the faulty node. */
  private record Planned(ClientKind kind, Route route, boolean first) {}

  private record Opened(ClientKind kind, Client client) {}

  MeasuredClients(
      KubeadmCluster cluster,
      LabNode worker,
      Installation installation,
      LabNode survivor,
      boolean hostOnly) {
    this.installation = installation;
    plan = hostOnly ? HOST_PLAN : PLAN;
    clients =
        RealClients.on(cluster, worker, installation.address(), installation.port(), survivor);
    components = new NodeComponents(cluster, worker, survivor);
  }

  private static List<Planned> hostPlan(ClientKind busy, ClientKind quiet) {
    return Stream.concat(group(busy, Route.HOST, 3), group(quiet, Route.HOST, 2)).toList();
  }

  private static Stream<Planned> group(ClientKind kind, Route route, int count) {
    return IntStream.range(0, count).mapToObj(i -> new Planned(kind, route, i == 0));
  }

  /**
   * Connects all clients.
   *
   * @param balanced false if the virtual IP always leads to the holder's API server
   * @param withComponents whether the kubelet and kube-proxy are measured, too
   */
  void open(LabNode faulty, boolean balanced, boolean withComponents) {
    this.withComponents = withComponents;
    List<Future<Gap>> trials =
        withComponents
            ? List.of(
                executor.submit(() -> components.untilPodStarts(READY_LIMIT)),
                executor.submit(() -> components.untilServiceHasRule(READY_LIMIT)))
            : List.of();
    opened.addAll(
        Parallel.map(plan, planned -> open(planned, installation.address(), faulty, balanced)));
    installation
        .secondAddress()
        .ifPresent(
            address ->
                opened.addAll(
                    Parallel.map(
                        SECOND_PLAN, planned -> open(planned, address, faulty, balanced))));
    if (!trials.stream().map(Parallel::result).allMatch(Gap::over)) {
      throw new LabException("the worker's kubelet or kube-proxy does not work before the fault");
    }
  }

  private Opened open(Planned planned, String address, LabNode faulty, boolean balanced) {
    Connection connection =
        planned.first() && (balanced || planned.route() == Route.SERVICE)
            ? clients.connect(planned.route(), address, faulty)
            : clients.connect(planned.route(), address);
    return new Opened(
        planned.kind(),
        switch (planned.kind()) {
          case QUIET_WATCH, SECOND_QUIET_WATCH -> clients.quietWatch(connection);
          case WRITER -> clients.writer(connection);
          default -> clients.busyWatch(connection);
        });
  }

  void awaitSteady() {
    clients.awaitSteady();
  }

  void faultBegan() {
    clients.faultBegan();
    if (withComponents) {
      reactions.put(ClientKind.KUBELET, executor.submit(() -> components.untilPodStarts(LIMIT)));
      reactions.put(
          ClientKind.KUBE_PROXY, executor.submit(() -> components.untilServiceHasRule(LIMIT)));
    }
  }

  /**
   * Waits until all clients work again or the limit is reached. Returns the slowest of each kind.
   */
  ClientTimes awaitTimes(boolean leaderDied) {
    // A client that does not work within the limit has a gap that is not over.
    var _ = clients.awaitWorking(LIMIT);
    Map<ClientKind, Gap> gaps = new EnumMap<>(ClientKind.class);
    reactions.forEach((kind, gap) -> gaps.put(kind, Parallel.result(gap)));
    gaps.put(ClientKind.DIRECT_WRITER, clients.etcdGap());
    for (Opened one : opened) {
      gaps.merge(one.kind(), clients.gap(one.client()), BinaryOperator.maxBy(Gap::compareTo));
    }
    Map<Ending, Integer> endings = new EnumMap<>(Ending.class);
    for (Opened one : opened) {
      if (one.client() instanceof Watch watch) {
        endings.merge(watch.ending(), 1, Integer::sum);
      }
    }
    return new ClientTimes(leaderDied, gaps, endings);
  }

  @Override
  public void close() {
    executor.shutdownNow();
    components.close();
    clients.close();
  }
}
