package dev.mainstay.e2e.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.ClusterRestore;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.result.BackupSection;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.clients.SteadyWrites;
import dev.mainstay.e2e.lab.Etcdctl;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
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

  /** Writes one megabyte for each number from $1 to $2. */
  private static final String FILL =
      """
      value=$(head -c 7500 /dev/urandom | base64 -w0) pki=/etc/kubernetes/pki/etcd
      for batch in $(seq "$1" "$2"); do
        for _ in 1 2 3; do
          { echo; for i in $(seq 100); do echo "put /bench/$batch/$i $value"; done; echo; echo; } |
            etcdctl --cacert=$pki/ca.crt --cert=$pki/healthcheck-client.crt --key=$pki/healthcheck-client.key txn >/dev/null && break
        done
      done
      """;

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

  private final Mainstay mainstay = Mainstay.start("bench-backup");
  private final KubeadmCluster cluster = mainstay.cluster();
  private final BackupGuide guide = new BackupGuide(mainstay);
  private final ClusterRestore admin = ClusterRestore.from(cluster, cluster.nodes().getFirst());
  private int batches;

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
    guide.turnOn();
    var files = new BenchFiles(Checkout.root().resolve("e2e/target/bench"));
    if (options.export()) {
      new ExportMeasurement(cluster, guide, files).run();
    }
    if (options.backups() > 0) {
      measureBackups(options.backups(), files);
    }
  }

  private void measureBackups(int backups, BenchFiles files) {
    List<BackupSection.Row> rows = new ArrayList<>();
    for (int megabytes : List.of(100, 1000)) {
      fill(megabytes);
      rows.add(measure(megabytes == 100 ? backups : RUNS));
      System.out.println(files.report(List.of(BackupSection.table(rows, Machine.now()))));
    }
  }

  private void fill(int megabytes) {
    LabNode node = cluster.nodes().getFirst();
    for (long size = 0;
        size < megabytes * 1_000_000L;
        size = member(node).path("dbSize").asLong()) {
      System.out.printf("filling: %d of %d MB%n", size / 1_000_000, megabytes);
      int more = megabytes / 20;
      cluster
          .exec(
              node,
              LIMIT,
              "bash",
              "-c",
              FILL,
              "fill",
              String.valueOf(batches + 1),
              String.valueOf(batches + more))
          .orThrow("filling etcd");
      batches += more;
    }
  }

  private JsonNode member(LabNode node) {
    return Etcdctl.run(cluster, node, "endpoint", "status", "-w", "json")
        .json("etcd's status")
        .at("/0/Status");
  }

  private BackupSection.Row measure(int count) {
    LabNode any = cluster.nodes().getFirst();
    long term = member(any).path("raftTerm").asLong();
    List<Backup> backups = new ArrayList<>();
    String failed;
    try (var writes = new SteadyWrites(cluster, any)) {
      for (int i = 1; i <= count; i++) {
        backups.add(guide.takeNow());
        System.out.printf("backup %d/%d: %s%n", i, count, backups.getLast());
      }
      failed = writes.failures();
    }
    long elections = member(any).path("raftTerm").asLong() - term;
    long memory = memoryMiB();
    List<BackupSection.Restore> restores = Stream.generate(this::restore).limit(RUNS).toList();
    return new BackupSection.Row(backups, memory, failed, elections, restores);
  }

  private long restoreWithOneCommand() {
    String backup = Objects.requireNonNull(guide.status().last()).name();
    guide.destroyAllData();
    long start = System.nanoTime();
    System.out.println(admin.run(admin.restoreOf(backup)).orThrow("the one command"));
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    settle();
    return millis;
  }

  private void settle() {
    var _ = guide.takeNow(); // the status is current again when a leader has answered this
    mainstay.awaitSettled(3, 1, LIMIT);
    cluster.nodes().forEach(n -> cluster.exec(n, "sh", "-c", "rm -r /var/lib/etcd/member.*"));
  }

  /** Restores twice: with the commands for single nodes, and with that for the whole cluster. */
  private BackupSection.Restore restore() {
    LabNode node = cluster.node(Objects.requireNonNull(guide.status().last()).node());
    guide.destroyAllData();
    long start = System.nanoTime();
    System.out.println(guide.restoreOn(node));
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
    settle();
    var times =
        new BackupSection.Restore(api.toMillis(), voters.toMillis(), restoreWithOneCommand());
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
