package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.IdleRow;
import dev.mainstay.e2e.bench.result.IdleSection;
import dev.mainstay.e2e.bench.result.IdleTable;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.bench.system.MainstayInstallation;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures what Mainstay and its competitors use while nothing happens, and writes the result to
 * {@code e2e/target/bench}.
 */
public final class IdleMain {
  private static final String NAME = "bench-idle";
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** Two intervals, in which each follower takes a backup and the leader's node is checked. */
  private static final Duration BACKUP_CYCLE = Duration.ofMinutes(30);

  private final IdleOptions options;
  private final BenchFiles files = new BenchFiles(Checkout.root().resolve("e2e/target/bench"));
  private final KubeadmCluster cluster;
  private final Map<String, List<IdleRow>> measured = new HashMap<>();
  private IdleTable table;

  private IdleMain(IdleOptions options) {
    this.options = options;
    this.table = files.idle();
    this.cluster =
        KubeadmCluster.named(NAME)
            .controlPlaneNodes(3)
            .images(options.systems().stream().flatMap(s -> s.images().stream()).toList())
            .start();
  }

  /** Exit code 0 when everything was measured, 1 if the lab failed, 2 for wrong options. */
  public static void main(String[] args) {
    IdleOptions options;
    try {
      options = IdleOptions.parse(Arrays.asList(args));
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage() + "\n\n" + IdleOptions.USAGE);
      System.exit(2);
      return;
    }
    int code = 0;
    try {
      new IdleMain(options).run();
    } catch (LabException e) {
      System.err.println("\nThe bench FAILED: " + e.getMessage());
      System.err.println("What was measured is kept. Measure the rest with --systems.");
      code = 1;
    }
    System.exit(code);
  }

  private void run() {
    for (MeasuredSystem system : options.systems()) {
      for (int run = 1; run <= options.runs(); run++) {
        System.out.printf("%s, run %d: %s%n", system.label(), run, system.configuration());
        installAndMeasure(system, run);
      }
    }
    System.out.println(files.report(IdleSection.tables(table)));
  }

  private void installAndMeasure(MeasuredSystem system, int run) {
    Installation installation = system.in(cluster);
    installation.install();
    measure(
        system.competitor() ? system.provider() : IdleSection.BOTH_RESOURCES, run, installation);
    if (run == 1 && installation instanceof MainstayInstallation mainstay) {
      // The competitors do not watch etcd.
      cluster.kubectl("delete", "etcdtopologies", "main").orThrow("delete etcdtopologies main");
      measure(system.provider(), run, installation);
      addEndpoint(mainstay);
      measure(IdleSection.TWO_ENDPOINTS, run, installation);
      removeEndpoint();
    }
    installation.remove();
  }

  private void measure(String provider, int run, Installation installation) {
    List<IdleRow> rows = measured.computeIfAbsent(provider, _ -> new ArrayList<>());
    rows.addAll(
        new IdleMeasurement(
                cluster,
                options.settle(),
                provider.equals(IdleSection.BOTH_RESOURCES) ? BACKUP_CYCLE : options.measure())
            .take(provider, run, installation));
    table = table.with(provider, rows);
    files.write(table);
    System.out.printf(
        "%s; load average %s%n", IdleSection.summary(provider, table), Machine.load());
  }

  /** Creates a second endpoint, and waits until the same node holds both virtual IPs. */
  private void addEndpoint(MainstayInstallation mainstay) {
    String node = mainstay.holder().name();
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: second}
        spec:
          port: 7443
          virtualIPs: [{address: %s, preferredNode: %s}]
          failover: {preempt: true}
          deletionPolicy: Delete
        """
            .formatted(cluster.virtualIp(4), node));
    mainstay
        .mainstay()
        .awaitEndpoint(
            "second",
            "the second endpoint is ready and its virtual IP is on " + node,
            LIMIT,
            e ->
                Conditions.status(e, "Ready").equals("True")
                    && node.equals(e.getStatus().holder()));
  }

  private void removeEndpoint() {
    cluster.kubectl("delete", "cpep", "second", "--wait=false").orThrow("delete cpep second");
    Waiting.until(
        "ControlPlaneEndpoint second is gone",
        LIMIT,
        Duration.ofSeconds(2),
        () ->
            cluster
                .kubectl("get", "cpep", "second", "--ignore-not-found", "-o", "name")
                .orThrow("get cpep second")
                .isEmpty());
  }
}
