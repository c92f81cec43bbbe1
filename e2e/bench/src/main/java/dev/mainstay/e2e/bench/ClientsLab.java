package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.ClientKind;
import dev.mainstay.e2e.bench.result.ClientTimes;
import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Gap;
import dev.mainstay.e2e.clients.NodeComponents;
import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.NeighbourWatch;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A cluster with one measured system and a worker, in which real clients live through faults.
 *
 * @param hostOnly whether only watches on the worker's host are measured. etcd's leader then always
 *     survives
 */
record ClientsLab(
    KubeadmCluster cluster, MeasuredSystem system, Installation installation, boolean hostOnly) {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration POLL = Duration.ofSeconds(1);

  /** The clients keep a small machine busy, so a longer wait would not help. */
  private static final Duration CALM_LIMIT = Duration.ofSeconds(6);

  /** In every third run of a fault, the faulty node has etcd's leader. */
  private static final int LEADER_DIES_EVERY = 3;

  /** Installs the system in a new cluster, and lets the worker use its address. */
  static ClientsLab install(MeasuredSystem system, KubeadmCluster cluster, boolean hostOnly) {
    Installation installation = system.in(cluster);
    var lab = new ClientsLab(cluster, system, installation, hostOnly);
    if (hostOnly) {
      installation.install();
    } else {
      installation.installForPods();
      NodeComponents.useVirtualIp(
          cluster, lab.worker(), installation.address(), installation.port());
    }
    return lab;
  }

  LabNode worker() {
    return cluster.nodes().getLast();
  }

  /**
   * Causes one fault, measures all clients, and repairs the cluster.
   *
   * @param number of the run in its row, from 1
   */
  FaultRun take(Scenario scenario, int number) {
    long began = System.nanoTime();
    LabNode holder = installation.holder();
    List<LabNode> backups = cluster.others(holder).stream().filter(LabNode::controlPlane).toList();
    LabNode faulty = scenario == Scenario.OTHER_NODE_KILL ? backups.getLast() : holder;
    LabNode survivor = backups.getFirst();
    boolean leaderDies =
        !hostOnly && scenario != Scenario.SWITCHOVER && number % LEADER_DIES_EVERY == 0;
    if (scenario != Scenario.SWITCHOVER) {
      new EtcdLeader(cluster).moveTo(leaderDies ? faulty : survivor);
    }
    List<String> containers = containers(faulty);
    Fault fault = installation.faults(scenario).getFirst();
    Instant struck;
    ClientTimes times;
    OutageReport seen;
    List<Instant> moves;
    try (var clients = new MeasuredClients(cluster, worker(), installation, survivor, hostOnly);
        NeighbourWatch neighbour = NeighbourWatch.start(installation.address())) {
      clients.open(faulty, system.balancesLoad(), scenario == Scenario.NODE_KILL && !hostOnly);
      try (OutageProbe probe = probe(installation.address(), scenario);
          OutageProbe second =
              installation.secondAddress().map(address -> probe(address, scenario)).orElse(null)) {
        clients.awaitSteady();
        struck = Instant.now();
        fault.strike(faulty, clients::faultBegan);
        times = clients.awaitTimes(leaderDies);
        seen = probe.stop();
        if (second != null) {
          times = times.with(ClientKind.SECOND_NEW_CONNECTIONS, longestOutage(second.stop()));
        }
      }
      moves = neighbour.stop();
    }
    fault.repair(faulty);
    awaitRecovered(faulty, containers);
    return FaultRun.of(struck, seen, moves, null, Duration.ofNanos(System.nanoTime() - began))
        .with(times);
  }

  private OutageProbe probe(String address, Scenario scenario) {
    return OutageProbe.to(address, installation.port())
        .timeout(scenario.timeout())
        .calmLimit(CALM_LIMIT)
        .start();
  }

  private static Gap longestOutage(OutageReport seen) {
    return new Gap(
        seen.longestOutageMillis(), seen.outages().stream().allMatch(OutageReport.Outage::over));
  }

  /** Asks the node itself first, because a status may still show the time before the fault. */
  void awaitRecovered(LabNode node, List<String> containers) {
    String readyz = cluster.apiServer(node) + "/readyz";
    Waiting.until(
        "the API server of " + node.name() + " is ready, and these run there: " + containers,
        LIMIT,
        POLL,
        () ->
            cluster.exec(node, "curl", "-skf", "-m", "2", readyz).exitCode() == 0
                && containers(node).containsAll(containers));
    installation.awaitWhole(LIMIT);
  }

  /** Returns the names of the running containers. */
  List<String> containers(LabNode node) {
    return cluster
        .exec(node, "crictl", "ps", "-o", "json")
        .json("crictl ps on " + node.name())
        .path("containers")
        .valueStream()
        .map(container -> container.at("/metadata/name").asText())
        .toList();
  }
}
