package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.bench.fault.EtcdStop;
import dev.mainstay.e2e.bench.fault.NodeKill;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.Drains;
import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.WriteLoad;
import dev.mainstay.e2e.clients.Writes;
import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.Evidence;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Drains, reboots and restarts the nodes of a cluster with one measured system and a worker. */
final class MaintenanceLab {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** New connections have settled after this time, and writes in flight have ended. */
  private static final Duration SETTLE = Duration.ofSeconds(3);

  private static final Duration POWER_OFF = Duration.ofSeconds(10);

  /** client-go gives up a silent connection after 45 s. */
  private static final Duration HANG_LIMIT = Duration.ofMinutes(1);

  /** kubectl tries every five seconds. */
  private static final int REFUSALS = 4;

  private final ClientsLab lab;
  private final KubeadmCluster cluster;
  private final Installation installation;

  private record Seen(Instant struck, Writes writes, boolean over, @Nullable Drains drains) {
    static Seen withoutLoad(Instant struck, Drains drains) {
      return new Seen(struck, new Writes(List.of()), true, drains);
    }
  }

  private MaintenanceLab(ClientsLab lab) {
    this.lab = lab;
    this.cluster = lab.cluster();
    this.installation = lab.installation();
  }

  static MaintenanceLab install(MeasuredSystem system, KubeadmCluster cluster) {
    Installation installation = system.in(cluster);
    installation.installForDrains();
    return new MaintenanceLab(new ClientsLab(cluster, system, installation, /* hostOnly= */ false));
  }

  /**
   * Measures one run, and repairs the cluster.
   *
   * @param number of the run in its row, from 1; three in a row take each node once
   */
  FaultRun take(Scenario scenario, int number) {
    Instant began = Instant.now();
    List<LabNode> nodes = cluster.controlPlaneNodes();
    LabNode node = nodes.get((number - 1) % nodes.size());
    try {
      if (scenario == Scenario.NODE_CHANGES) {
        try (WriteLoad load = startLoad()) {
          return new NodeChangesMeasurement(lab, server()).take(load);
        }
      }
      Seen seen =
          switch (scenario) {
            case ETCD_STOP -> stopEtcd();
            case REBOOT -> reboot(node);
            case DRAINED_RESTART -> drained(node, _ -> cluster.faults().restartControlPlane(node));
            case THREE_DRAINS -> drainAll();
            case UNSAFE_DRAIN -> drainBesideDeadNode(node);
            default -> throw new IllegalArgumentException(scenario.label() + " is no planned work");
          };
      Duration elapsed = Duration.between(began, Instant.now());
      return FaultRun.ofWrites(seen.struck(), seen.writes(), seen.over(), seen.drains(), elapsed);
    } catch (LabException e) {
      var _ = Evidence.keep();
      throw e;
    }
  }

  private Seen stopEtcd() {
    LabNode node = installation.holder();
    var leader = new EtcdLeader(cluster);
    if (leader.node().equals(node)) {
      leader.moveTo(next(node));
    }
    List<String> containers = lab.containers(node);
    var fault = new EtcdStop(cluster);
    Seen seen;
    try (WriteLoad load = startLoad()) {
      Instant struck = Instant.now();
      fault.strike(node);
      Waiting.sleep(SETTLE);
      boolean over = load.worksWithin(HANG_LIMIT);
      seen = new Seen(struck, load.sentSince(struck), over, null);
    }
    fault.repair(node);
    lab.awaitRecovered(node, containers);
    return seen;
  }

  private Seen reboot(LabNode node) {
    new EtcdLeader(cluster).moveTo(node);
    var power = new NodeKill(cluster);
    return drained(
        node,
        load -> {
          power.strike(node);
          Waiting.sleep(POWER_OFF);
          var _ = load.worksWithin(HANG_LIMIT);
          power.repair(node);
        });
  }

  private Seen drained(LabNode node, Consumer<WriteLoad> work) {
    try (WriteLoad load = startLoad()) {
      List<String> containers = lab.containers(node);
      boolean holds = installation.holder().equals(node);
      Instant began = Instant.now();
      try (Drain drain = drain(node)) {
        long millis = drain.await(LIMIT).toMillis();
        work.accept(load);
        Drain.uncordon(cluster, node);
        lab.awaitRecovered(node, containers);
        boolean over = load.worksWithin(HANG_LIMIT);

        Writes all = load.sentSince(began);
        Instant ended = drain.endedAt();
        Writes during = all.between(began, ended);
        Writes after = all.between(ended, Instant.MAX);
        printFirstFailures("in the drain, which ended at " + ended, during);
        printFirstFailures("after the drain", after);
        return new Seen(ended, after, over, Drains.timed(holds, millis, during.failed().size()));
      }
    }
  }

  private static void printFirstFailures(String when, Writes writes) {
    writes.failed().stream().limit(3).forEach(w -> System.out.println("  " + when + ": " + w));
  }

  private Seen drainAll() {
    installation.awaitDrainable();
    Instant began = Instant.now();
    List<Drain> drains = Parallel.map(cluster.controlPlaneNodes(), this::drain);
    int ended;
    try {
      Waiting.until(
          "one of the drains has ended",
          LIMIT,
          Duration.ofMillis(200),
          () -> drains.stream().anyMatch(Drain::ended));
      ended = Collections.frequency(Parallel.map(drains, MaintenanceLab::ends), true);
    } finally {
      drains.forEach(Drain::close);
    }
    cluster.controlPlaneNodes().forEach(node -> Drain.uncordon(cluster, node));
    installation.awaitWhole(LIMIT);
    return Seen.withoutLoad(began, Drains.counted(ended, false));
  }

  private Seen drainBesideDeadNode(LabNode node) {
    installation.awaitDrainable();
    LabNode dead = next(node);
    List<String> containers = lab.containers(dead);
    List<String> known = warnings();
    var power = new NodeKill(cluster);
    power.strike(dead);
    Waiting.sleep(POWER_OFF);
    Instant began = Instant.now();
    Drains seen;
    try (Drain drain = drain(node)) {
      // The Event is later if the operator's leader was on the dead node.
      boolean ended = ends(drain) || (known.containsAll(warnings()) && ends(drain));
      seen = Drains.counted(ended ? 1 : 0, !known.containsAll(warnings()));
    }
    Drain.uncordon(cluster, node);
    power.repair(dead);
    lab.awaitRecovered(dead, containers);
    return Seen.withoutLoad(began, seen);
  }

  /** Counts refusals and not seconds, so that a slow drain is not taken for one that waits. */
  private static boolean ends(Drain drain) {
    try {
      drain.awaitRefusals(REFUSALS);
    } catch (LabException e) {
      if (!drain.ended()) {
        throw e;
      }
    }
    return drain.ended();
  }

  /** Returns the versions of the Events about waiting drains. A repetition has a new version. */
  private List<String> warnings() {
    return cluster
        .read("/api/v1/events?fieldSelector=reason=DrainWaiting,type=Warning")
        .json("get events")
        .path("items")
        .valueStream()
        .map(event -> event.at("/metadata/resourceVersion").asText())
        .toList();
  }

  private WriteLoad startLoad() {
    installation.awaitDrainable();
    var load = WriteLoad.start(cluster, lab.worker(), installation.address(), installation.port());
    if (lab.system().balancesLoad()) {
      load.spread();
    }
    Waiting.sleep(SETTLE);
    // The first answer may have been older than a move of etcd's leader.
    installation.awaitDrainable();
    return load;
  }

  private Drain drain(LabNode node) {
    return Drain.start(cluster, lab.worker(), server(), node);
  }

  private String server() {
    return "https://" + Family.hostPort(installation.address(), installation.port());
  }

  private LabNode next(LabNode node) {
    List<LabNode> nodes = cluster.controlPlaneNodes();
    return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
  }
}
