package dev.mainstay.e2e.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.ClusterRestore;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.PreviousVersion;
import dev.mainstay.e2e.bench.result.BackupSection;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.lab.Etcdctl;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Store;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Measures exports, backups and restores with databases of 100 MB and 1 GB. */
public final class BackupBenchMain {
  private static final Duration LIMIT = Duration.ofMinutes(15);
  private static final int RUNS = 3;

  /** Even, because the pods of two intervals in a row differ. */
  private static final int INTERVALS = 4;

  private static final String FOLDER = "/var/lib/mainstay/etcd";

  /** Prints the anonymous memory of a backup pod in KiB, until /run/measured exists. */
  private static final String MEMORY =
      """
      rm -f /run/measured
      until [ -e /run/measured ]; do
        for pid in $(pgrep -f '^/programs/|^/opt/java/bin/java .*BackupMain'); do cat /proc/$pid/status; done 2>/dev/null |
          awk '/^RssAnon/ {sum += $2} END {print sum + 0}'
        sleep 0.2
      done
      """;

  private final PreviousVersion previous = PreviousVersion.read();
  private final Mainstay mainstay =
      Mainstay.start(
          Mainstay.threeNodes("bench-backup").images(List.of(Mainstay.IMAGE, previous.image())));
  private final KubeadmCluster cluster = mainstay.cluster();
  private final BackupGuide guide = new BackupGuide(mainstay);
  private final ClusterRestore admin = ClusterRestore.from(cluster, cluster.nodes().getFirst());

  private BackupBenchMain() {}

  /** Exit code 2 for other arguments than {@link BackupOptions}. */
  public static void main(String[] args) {
    var options = BackupOptions.parse(args);
    if (options.isEmpty()) {
      System.err.println(BackupOptions.USAGE);
      System.exit(2);
    }
    try {
      new BackupBenchMain().run(options.orElseThrow());
    } catch (LabException e) {
      System.err.println("\nThe bench FAILED: " + e.getMessage());
      System.exit(1);
    }
    System.exit(0);
  }

  private void run(BackupOptions options) {
    mainstay.awaitSettled(3, 1, LIMIT);
    guide.awaitIdle();
    var files = new BenchFiles(Checkout.root().resolve("e2e/target/bench"));
    if (options.export()) {
      new ExportMeasurement(cluster, guide, files).run();
    }
    if (options.backups() > 0) {
      measureBackups(options.backups(), files);
    }
  }

  private void measureBackups(int backups, BenchFiles files) {
    var store = Store.start(cluster);
    var _ = guide.addStore(store);
    var cost = new BackupCost(mainstay, guide, store);
    cost.stopUploads();
    // The schedule is to add no backup.
    mainstay.changeTopology("{\"backup\":{\"intervalMinutes\":240,\"keep\":4}}");
    var objects = new RealisticObjects(cluster);
    List<BackupSection.Row> rows = new ArrayList<>();
    List<BackupSection.Cost> costs = new ArrayList<>();
    for (int megabytes : List.of(100, 1000)) {
      fill(objects, megabytes);
      useOperator(previous.tag());
      costs.add(cost.measure(previous.version(), INTERVALS));
      useOperator("dev");
      long term = member().path("raftTerm").asLong();
      costs.add(cost.measure("this one", megabytes == 100 ? backups : INTERVALS));
      System.out.println(files.report(List.of(BackupSection.costs(costs, Machine.now()))));
      rows.add(measure(costs.getLast(), member().path("raftTerm").asLong() - term));
      System.out.println(files.report(List.of(BackupSection.table(rows, Machine.now()))));
    }
  }

  private void useOperator(String tag) {
    mainstay.set("operator.image.tag=" + tag);
    guide.awaitIdle();
  }

  private void fill(RealisticObjects objects, int megabytes) {
    for (long size = 0; size < megabytes * 1_000_000L; size = member().path("dbSize").asLong()) {
      System.out.printf("filling: %d of %d MB%n", size / 1_000_000, megabytes);
      objects.add(megabytes / 10);
    }
  }

  private JsonNode member() {
    return Etcdctl.run(cluster, cluster.nodes().getFirst(), "endpoint", "status", "-w", "json")
        .json("etcd's status")
        .at("/0/Status");
  }

  private BackupSection.Row measure(BackupSection.Cost cost, long elections) {
    long memory = memoryMiB();
    // Two backups, because the one command refuses to repeat the last restore.
    Backup first = cost.backups().getLast();
    Backup second = Objects.requireNonNull(guide.status().last());
    Stream.of(first, second).forEach(this::putAside);
    List<BackupSection.Restore> restores =
        Stream.generate(() -> restore(first, second)).limit(RUNS).toList();
    // The restored resource answers its request again, and that backup must not be measured.
    var _ = guide.takeNow();
    return new BackupSection.Row(cost.backups(), memory, elections, restores);
  }

  /** The backups that follow each restore would replace it. */
  private void putAside(Backup backup) {
    cluster
        .exec(
            cluster.node(backup.node()),
            "sh",
            "-ec",
            "cd " + FOLDER + "; mkdir -p fetched; ln " + backup.name() + ".* fetched")
        .orThrow("keeping " + backup.name());
  }

  private void destroyAllData() {
    guide.destroyAllData();
    cluster
        .nodes()
        .forEach(
            node -> cluster.exec(node, "pkill", "-KILL", "-f", "^/opt/java/bin/java .*BackupMain"));
  }

  private long restoreWithOneCommand(Backup backup) {
    destroyAllData();
    long start = System.nanoTime();
    System.out.println(admin.run(admin.restoreOf(backup.name())).orThrow("the one command"));
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    settle(backup);
    return millis;
  }

  private void settle(Backup restored) {
    mainstay.awaitEtcd(
        "the status is current again",
        LIMIT,
        s -> s.at("/restore/backup").asText().equals(restored.name()));
    mainstay.awaitSettled(3, 1, LIMIT);
    cluster.nodes().forEach(n -> cluster.exec(n, "sh", "-c", "rm -r /var/lib/etcd/member.*"));
  }

  /** Restores twice: with the commands for single nodes, and with that for the whole cluster. */
  private BackupSection.Restore restore(Backup first, Backup second) {
    LabNode node = cluster.node(first.node());
    destroyAllData();
    long start = System.nanoTime();
    System.out.println(guide.restoreOn(node, FOLDER + "/fetched/" + first.name() + ".db"));
    Waiting.until(
        "the virtual IP lists the Nodes",
        LIMIT,
        Duration.ofMillis(500),
        () ->
            cluster
                .exec(
                    node,
                    "kubectl",
                    "--server=https://" + mainstay.virtualIp() + ":6443",
                    "--request-timeout=2s",
                    "get",
                    "nodes")
                .stdout()
                .contains(node.name()));
    Duration api = Duration.ofNanos(System.nanoTime() - start);
    guide.rejoin(node);
    Duration voters = Duration.ofNanos(System.nanoTime() - start);
    settle(first);
    var times =
        new BackupSection.Restore(api.toMillis(), voters.toMillis(), restoreWithOneCommand(second));
    System.out.println(times);
    return times;
  }

  private long memoryMiB() {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<CompletableFuture<String>> readings =
          cluster.nodes().stream()
              .map(
                  n ->
                      CompletableFuture.supplyAsync(
                          () -> cluster.exec(n, LIMIT, "bash", "-c", MEMORY).stdout(), threads))
              .toList();
      try {
        var _ = guide.takeNow();
      } finally {
        cluster.nodes().forEach(node -> cluster.exec(node, "touch", "/run/measured"));
      }
      return readings.stream()
              .flatMap(r -> r.join().lines())
              .mapToLong(Long::parseLong)
              .max()
              .orElse(0)
          / 1024;
    }
  }
}
