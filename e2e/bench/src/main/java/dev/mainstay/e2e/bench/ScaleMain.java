package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.bench.result.Table;
import dev.mainstay.e2e.bench.system.MainstayInstallation;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.HeldWatches;
import dev.mainstay.e2e.lab.HeldConnection;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;

/** Measures what the clients, addresses and sockets of a large cluster cost the holder. */
public final class ScaleMain {
  private static final String SCRIPT = "e2e/bench/src/main/resources/scale/node.sh";
  private static final String LIST = "/api/v1/namespaces/default/configmaps";
  private static final int CONTROL_PORT = 7440;
  private static final int PAUSED_READERS = 24;
  private static final int READS = 31;
  private static final int WATCHES = 7200;

  /** A multiple of both keepalive intervals. */
  private static final Duration PERIOD = Duration.ofSeconds(48);

  private final KubeadmCluster cluster;
  private final LabNode holder;
  private final String token;
  private Table table = Table.of("scale", "on the holder | measured | control");

  ScaleMain(KubeadmCluster cluster, LabNode holder) {
    this.cluster = cluster;
    this.holder = holder;
    token = HeldWatches.token(cluster);
    cluster.nodes().forEach(node -> cluster.copy(node, Checkout.root().resolve(SCRIPT), "/root"));
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    KubeadmCluster cluster = Mainstay.threeNodes("scale").start();
    var installation =
        new MainstayInstallation(cluster, MeasuredSystem.MAINSTAY_BALANCED.profile());
    installation.install();
    new ScaleMain(cluster, installation.holder()).measure();
    System.exit(0);
  }

  /** The agent comes last, because its compiler is busy in the first minutes. */
  void measure() throws IOException, InterruptedException {
    readers();
    watches();
    agent();
    var files = new BenchFiles(Checkout.root().resolve("e2e/target/bench"));
    System.out.println(
        files.report(List.of(table.measuredWith("bench-scale", Machine.now().text()))));
  }

  private void readers() throws IOException {
    run("large_list");
    run("start_control");
    double[] fixed = new double[READS];
    double[] growing = new double[READS];
    for (int i = 0; i < READS; i++) {
      fixed[i] = megabytesPerSecond(Mainstay.PORT);
      growing[i] = megabytesPerSecond(CONTROL_PORT);
    }
    Arrays.sort(fixed);
    Arrays.sort(growing);
    row("a fast reader, MB/s", fixed[READS / 2], growing[READS / 2]);
    row(
        "socket buffers for each of 24 paused readers, MiB",
        pausedMiB(Mainstay.PORT),
        pausedMiB(CONTROL_PORT));
    run("stop_control");
    run("remove_list");
  }

  private double megabytesPerSecond(int port) {
    String url = "https://" + cluster.virtualIp(0) + ":" + port + LIST;
    return Double.parseDouble(
            cluster
                .exec(
                    cluster.others(holder).getFirst(),
                    "bash",
                    "/root/node.sh",
                    "read_fast",
                    url,
                    token)
                .orThrow("reading " + url))
        / 1e6;
  }

  /** Each reader is fast at first, which makes Linux grow the buffers. */
  private double pausedMiB(int port) throws IOException {
    List<HeldConnection> readers = new ArrayList<>();
    try {
      for (int i = 0; i < PAUSED_READERS; i++) {
        readers.add(HeldConnection.open(cluster.virtualIp(0), port, PERIOD));
        var _ = readers.getLast().get(LIST, token);
        readers.getLast().skip(8 << 20);
      }
      Waiting.sleep(Duration.ofSeconds(3));
      return Double.parseDouble(run("socket_bytes")) / PAUSED_READERS / (1 << 20);
    } finally {
      readers.forEach(HeldConnection::close);
    }
  }

  private void watches() throws InterruptedException {
    double without = keepaliveProbes(PERIOD.dividedBy(4));
    try (var watches = new HeldWatches(cluster.virtualIp(0), Mainstay.PORT, token, WATCHES)) {
      double probes = keepaliveProbes(PERIOD);
      row(
          "keepalive probes a second; of %d quiet watches, %d opened and %d were lost"
              .formatted(WATCHES, watches.opened(), watches.lost()),
          probes,
          without);
    }
  }

  private double keepaliveProbes(Duration time) {
    return perSecond(time, () -> Double.parseDouble(run("keepalive_probes")));
  }

  private void agent() {
    double usual = agentPercent();
    run("add_addresses");
    row("the agent beside 5 000 addresses, % of a core", agentPercent(), usual);
    run("remove_addresses");
    run("add_sockets");
    row("the agent beside 50 000 sockets, % of a core", agentPercent(), usual);
  }

  private double agentPercent() {
    return perSecond(PERIOD, () -> ProcessStat.cpuTime(run("agent_stat")).toMillis() / 10.0);
  }

  private static double perSecond(Duration time, DoubleSupplier counter) {
    Waiting.sleep(Duration.ofSeconds(8));
    double before = counter.getAsDouble();
    long begun = System.nanoTime();
    Waiting.sleep(time);
    return (counter.getAsDouble() - before) * 1e9 / (System.nanoTime() - begun);
  }

  private void row(String title, double measured, double control) {
    table = table.withRow(title, number(measured), number(control));
    System.out.println(table.rows().getLast());
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%.0f", value);
  }

  private String run(String function) {
    return cluster
        .exec(holder, Duration.ofMinutes(3), "bash", "/root/node.sh", function)
        .orThrow(function);
  }
}
