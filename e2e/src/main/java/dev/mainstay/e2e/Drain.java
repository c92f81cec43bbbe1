package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The real {@code kubectl drain}, in the background. It is repeated as {@code docs/maintenance.md}
 * says, because a drain resets its own connection. It needs no Mainstay.
 */
public final class Drain implements AutoCloseable {
  private static final Duration LIFE = Duration.ofMinutes(20);
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Pattern ATTEMPT = Pattern.compile("(?m)^attempt at ");
  private static final Pattern REFUSAL = Pattern.compile("will retry after .*disruption budget");

  /** Gives up if kubectl objects to a pod, so that a repetition does not hide that. */
  private static final String SCRIPT =
      """
      exec >>"$1.log" 2>&1
      trap 'kill $(jobs -p); wait; exit 1' TERM
      echo $$ >"$1.pid"
      while [ ! -e "$1.cancelled" ]; do
        date -u '+attempt at %T'
        kubectl --kubeconfig "$1.conf" drain "$2" --ignore-daemonsets --delete-emptydir-data --timeout=1m &
        wait $! && exit 0
        grep -qE 'cannot delete|more than one PodDisruptionBudget' "$1.log" && break
        sleep 1
      done
      exit 1
      """;

  private final KubeadmCluster cluster;
  private final LabNode from;
  private final LabNode node;
  private final String files = "/etc/lab/drain-" + UUID.randomUUID();
  private final Instant began;
  private final CompletableFuture<Instant> end;

  private Drain(KubeadmCluster cluster, LabNode from, String server, LabNode node) {
    this.cluster = cluster;
    this.from = from;
    this.node = node;
    cluster.write(from, Map.of(files + ".conf", cluster.kubeconfig(server), files + ".log", ""));
    this.began = Instant.now();
    this.end =
        CompletableFuture.supplyAsync(this::run, task -> Thread.ofPlatform().daemon().start(task));
  }

  /**
   * Begins to drain {@code node}.
   *
   * @param from runs kubectl, and must stay up
   * @param server URL of the API
   */
  public static Drain start(KubeadmCluster cluster, LabNode from, String server, LabNode node) {
    return new Drain(cluster, from, server, node);
  }

  /** Drains through the virtual IP. kubectl runs on the last node, a worker if there is one. */
  public static Drain start(KubeadmCluster cluster, LabNode node) {
    String server = "https://" + Family.hostPort(cluster.virtualIp(0), Mainstay.PORT);
    return start(cluster, cluster.nodes().getLast(), server, node);
  }

  /** Tries again if the request fails, as it may while etcd's leadership moves. */
  public static void uncordon(KubeadmCluster cluster, LabNode node) {
    var _ =
        Waiting.untilSeen(
            node.name() + " is uncordoned",
            LIMIT,
            Duration.ofSeconds(1),
            () -> cluster.kubectl("uncordon", node.name()).orThrow("kubectl uncordon"),
            // kubectl ends with status 0 also after a failed write.
            printed -> printed.endsWith("uncordoned"));
  }

  private Instant run() {
    if (cluster.exec(from, LIFE, "bash", "-c", SCRIPT, "drain", files, node.name()).exitCode()
        != 0) {
      throw failure("failed");
    }
    return Instant.now();
  }

  public LabNode node() {
    return node;
  }

  /** Whether kubectl has reported success. Throws if the drain has failed or was cancelled. */
  public boolean ended() {
    if (end.isCompletedExceptionally()) {
      throw new LabException(String.valueOf(end.exceptionNow().getMessage()), end.exceptionNow());
    }
    return end.state() == Future.State.SUCCESS;
  }

  /** Works only after the drain has ended. */
  public Instant endedAt() {
    return end.resultNow();
  }

  /** Waits until the drain has ended, and returns how long it took. */
  public Duration await(Duration limit) {
    if (!isOverWithin(limit) || !ended()) {
      throw failure("did not end in " + limit.toSeconds() + " s");
    }
    return Duration.between(began, endedAt());
  }

  /** Waits until a budget has refused this many more evictions. Throws if the drain ends. */
  public void awaitRefusals(int more) {
    long wanted = count(REFUSAL) + more;
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (count(REFUSAL) < wanted) {
      if (isOverWithin(Duration.ofSeconds(1)) || System.nanoTime() > deadline) {
        throw failure("was not refused " + more + " more times");
      }
    }
  }

  /** How often kubectl was started. */
  public long attempts() {
    return count(ATTEMPT);
  }

  /** Works only after the drain has ended. */
  public String summary() {
    return "the drain of %s ended after %d s, at attempt %d"
        .formatted(node.name(), Duration.between(began, endedAt()).toSeconds(), attempts());
  }

  /** What kubectl has printed so far. */
  public String output() {
    return cluster.exec(from, "cat", files + ".log").orThrow("the output of kubectl drain");
  }

  private long count(Pattern line) {
    return line.matcher(output()).results().count();
  }

  private boolean isOverWithin(Duration time) {
    return end.handle((_, _) -> true)
        .completeOnTimeout(false, time.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private LabException failure(String what) {
    return new LabException("the drain of %s %s:\n%s".formatted(node.name(), what, output()));
  }

  /** Cancels the drain if it still runs. The node stays cordoned. */
  @Override
  public void close() {
    if (end.isDone()) {
      return;
    }
    // The signal fails if the script has just ended, or has not begun.
    var _ = cluster.exec(from, "sh", "-c", "touch $0.cancelled; kill $(cat $0.pid)", files);
    if (!isOverWithin(LIMIT)) {
      throw failure("could not be cancelled");
    }
  }
}
