package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.bench.result.Testbed;
import dev.mainstay.e2e.bench.result.Throughput;
import dev.mainstay.e2e.bench.result.Throughput.Cost;
import dev.mainstay.e2e.bench.result.Throughput.LoadedRollOut;
import dev.mainstay.e2e.bench.result.Throughput.Watches;
import dev.mainstay.e2e.bench.result.ThroughputSection;
import dev.mainstay.e2e.bench.system.MainstayInstallation;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.HeldWatches;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures what HAProxy costs and how many connections it can carry, and writes the result to
 * {@code e2e/target/bench}.
 */
public final class ThroughputMain {
  private static final String NAME = "throughput";
  private static final MeasuredSystem SYSTEM = MeasuredSystem.MAINSTAY_BALANCED;
  private static final int REQUESTS_PER_SECOND = 200;
  private static final int CONNECTIONS_PER_SECOND = 50;

  /** Many short rounds alternate, so that other work of the machine affects both paths equally. */
  private static final int ROUNDS = 10;

  private static final Duration ROUND = Duration.ofSeconds(6);
  private static final Duration WARM_UP = Duration.ofSeconds(5);

  /**
   * Ascending, because a rate that is too high keeps all three nodes busy for a minute. Two cores
   * can pass the trial with 750, but not that and a roll-out: about half of the requests then fail.
   */
  private static final List<Integer> RATES = List.of(50, 100, 200, 350, 500);

  private static final Duration TRIAL = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int WATCHES = 5000;
  private static final Duration REST = Duration.ofSeconds(60);
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final MainstayInstallation installation;
  private final KubeadmCluster cluster;

  private ThroughputMain(KubeadmCluster cluster) {
    this.cluster = cluster;
    this.installation = new MainstayInstallation(cluster, SYSTEM.profile());
  }

  /** Exit code 0 when everything was measured, 1 if the lab failed. */
  public static void main(String[] args) throws InterruptedException {
    var files = new BenchFiles(Checkout.root().resolve("e2e/target/bench"));
    int code = 0;
    try {
      Throughput seen = new ThroughputMain(Mainstay.threeNodes(NAME).start()).measure();
      files.write(seen);
      System.out.println(files.report(ThroughputSection.tables(seen)));
    } catch (LabException e) {
      System.err.println("\nThe bench FAILED: " + e.getMessage());
      code = 1;
    }
    System.exit(code);
  }

  private Throughput measure() throws InterruptedException {
    installation.install();
    String at = Instant.now().toString();
    List<Cost> costs =
        List.of(
            cost("requests on held connections", REQUESTS_PER_SECOND, Load::requests),
            cost("new connections", CONNECTIONS_PER_SECOND, Load::connections));
    costs.forEach(System.out::println);
    Fault change = installation.faults(Scenario.ROLLOUT).getFirst();
    LoadedRollOut rollOut = rollOut(change);
    System.out.println(rollOut);
    Watches watches = watches(change);
    System.out.println(watches);
    return new Throughput(at, Testbed.of(Machine.now(), SYSTEM), costs, rollOut, watches);
  }

  private interface Kind {
    void run(Load load, int perSecond, Duration time);
  }

  private Cost cost(String name, int perSecond, Kind kind) {
    installation.awaitWhole(LIMIT);
    LabNode holder = installation.holder();
    var balancers = new LoadBalancers(cluster, holder);
    Stream.of(
            new Load(holder.address(), 6443), new Load(installation.address(), installation.port()))
        .forEach(load -> kind.run(load, perSecond, WARM_UP));
    var direct = new Load(holder.address(), 6443);
    var proxied = new Load(installation.address(), installation.port());
    double atRest = 0;
    double loaded = 0;
    for (int i = 0; i < ROUNDS; i++) {
      double before = balancers.cpuSeconds();
      kind.run(direct, perSecond, ROUND);
      double between = balancers.cpuSeconds();
      kind.run(proxied, perSecond, ROUND);
      atRest += between - before;
      loaded += balancers.cpuSeconds() - between;
    }
    return new Cost(
        name,
        perSecond,
        direct.seen(),
        proxied.seen(),
        atRest / ROUND.multipliedBy(ROUNDS).toSeconds(),
        (loaded - atRest) * 10_000 / proxied.seen().requests());
  }

  private LoadedRollOut rollOut(Fault change) {
    int rate = highestRate();
    installation.awaitWhole(LIMIT);
    try (OutageProbe probe = probe(rate)) {
      change.strike(installation.holder());
      probe.awaitQuiet(installation.quiet(), Duration.ofMinutes(1));
      OutageReport seen = probe.stop();
      return new LoadedRollOut(
          RATES.getLast(),
          rate,
          seen.requests(),
          seen.failed(),
          seen.longestOutageMillis(),
          seen.maxLatenessMillis());
    }
  }

  /**
   * Returns the highest rate that does not overload this machine.
   *
   * @throws LabException if even the lowest rate overloads it
   */
  private int highestRate() {
    int highest = 0;
    for (int rate : RATES) {
      installation.awaitWhole(LIMIT);
      OutageReport trial;
      try (OutageProbe probe = probe(rate)) {
        Waiting.sleep(TRIAL);
        trial = probe.report();
      }
      System.out.printf("%d new connections per second: %s%n", rate, trial.summary());
      boolean able =
          trial.failed() == 0
              && trial.maxLatenessMillis() <= FaultRun.LATE_MILLIS
              && trial.medianMillis() <= LoadedRollOut.MOST_MEDIAN_MILLIS
              // The probe skips attempts that would start too late, and does not count them as
              // failures.
              && trial.requests() >= rate * (TRIAL.toSeconds() - 1);
      if (!able) {
        break;
      }
      highest = rate;
    }
    if (highest == 0) {
      throw new LabException(
          "this machine has no room for a roll-out under %d new connections per second"
              .formatted(RATES.getFirst()));
    }
    return highest;
  }

  private OutageProbe probe(int perSecond) {
    return OutageProbe.to(installation.address(), installation.port())
        .every(Duration.ofNanos(1_000_000_000L / perSecond))
        .timeout(TIMEOUT)
        .start();
  }

  private Watches watches(Fault change) throws InterruptedException {
    installation.awaitWhole(LIMIT);
    LabNode holder = installation.holder();
    var balancers = new LoadBalancers(cluster, holder);
    double before = balancers.anonymousMiB();
    try (var watches =
        new HeldWatches(
            installation.address(), installation.port(), HeldWatches.token(cluster), WATCHES)) {
      long opened = System.nanoTime();
      System.out.printf("%d of %d watches are open%n", watches.opened(), WATCHES);
      Waiting.sleep(REST);
      int lostAtRest = watches.lost();
      double held = balancers.anonymousMiB();
      OutageReport seen;
      try (OutageProbe probe = probe(CONNECTIONS_PER_SECOND)) {
        change.strike(holder);
        probe.awaitQuiet(installation.quiet(), Duration.ofMinutes(1));
        seen = probe.stop();
      }
      return new Watches(
          WATCHES,
          watches.opened(),
          Duration.ofNanos(System.nanoTime() - opened).toSeconds(),
          lostAtRest,
          watches.lost() - lostAtRest,
          seen.requests(),
          seen.failed(),
          before,
          held);
    }
  }
}
