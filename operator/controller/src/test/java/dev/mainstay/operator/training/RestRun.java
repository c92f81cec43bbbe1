package dev.mainstay.operator.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures a leading replica with both resources in a cluster of fakes, which may have more nodes
 * than the lab has room for. Prints one line each minute.
 */
public final class RestRun {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private RestRun() {}

  /** Arguments: number of nodes, number of minutes, {@code java} and its arguments. */
  public static void main(String[] args) throws Exception {
    if (args.length < 3 || !args[0].matches("[3-8]") || !args[1].matches("\\d{1,4}")) {
      System.err.println("usage: RestRun NODES MINUTES JAVA ARGUMENT..., with 3 to 8 nodes");
      System.exit(2);
    }
    int nodes = Integer.parseInt(args[0]);
    Path folder = Files.createTempDirectory("rest-run");
    Path log = folder.resolve("log");
    try (var cluster = new StandInCluster(folder, nodes)) {
      var builder = new ProcessBuilder(List.of(args).subList(2, args.length));
      builder.environment().putAll(cluster.environment());
      Process operator = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
      try {
        OperatorRun.awaitAllWork(cluster, operator, log);
        for (int minute = 1; minute <= Integer.parseInt(args[1]); minute++) {
          System.out.printf("%d nodes, minute %d: %s%n", nodes, minute, nextMinute(operator));
        }
      } finally {
        operator.destroyForcibly();
      }
    }
  }

  private static String nextMinute(Process operator) throws IOException, InterruptedException {
    Duration before = operator.info().totalCpuDuration().orElseThrow();
    Thread.sleep(MINUTE);
    Duration used = operator.info().totalCpuDuration().orElseThrow().minus(before);
    String status = Files.readString(Path.of("/proc/" + operator.pid() + "/status"));
    long kibibytes = Long.parseLong(status.replaceFirst("(?s).*RssAnon:\\s*(\\d+).*", "$1"));
    return "%.2f %% of a core, %d MiB of anonymous memory"
        .formatted(100.0 * used.toMillis() / MINUTE.toMillis(), kibibytes >> 10);
  }
}
