package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.util.List;
import java.util.function.IntPredicate;
import javax.net.ssl.SSLContext;

/**
 * How many of twelve requests have worked. Each comes from outside the cluster, on a new
 * connection.
 *
 * @param served of those through the virtual IP
 * @param direct of those that went to healthy nodes at the same time, as the control
 */
public record TwelveRequests(int served, int direct) {
  /** How long a {@link PartialFault} has lasted when requests must work again. */
  public static final Duration GRACE = Duration.ofSeconds(30);

  private static final int COUNT = 12;
  private static final int ENOUGH = 11;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(250);

  /** Each predicate sends the request with this number, and returns whether it worked. */
  public static TwelveRequests send(IntPredicate virtualIp, IntPredicate control) {
    List<Integer> good = Parallel.map(List.of(virtualIp, control), TwelveRequests::count);
    return new TwelveRequests(good.getFirst(), good.getLast());
  }

  /** Reads an object from etcd. The control asks the API servers of the other nodes in turn. */
  public static TwelveRequests toApi(KubeadmCluster cluster, String virtualIp, LabNode broken) {
    SSLContext admin = cluster.adminTls();
    List<LabNode> healthy = PartialFault.peers(cluster, broken);
    return send(
        _ -> reads(virtualIp, admin), i -> reads(healthy.get(i % healthy.size()).address(), admin));
  }

  private static boolean reads(String address, SSLContext user) {
    try (var attempt = new HttpAttempt(address, ClusterBuilder.API_PORT, user, TIMEOUT)) {
      return attempt.run().failure() == null;
    }
  }

  private static int count(IntPredicate request) {
    int good = 0;
    for (int i = 0; i < COUNT; i++) {
      good += request.test(i) ? 1 : 0;
      Waiting.sleep(PAUSE);
    }
    return good;
  }

  /** Returns both counts in words. Throws unless eleven requests of each kind have worked. */
  public String orThrow() {
    String text =
        "%d of %d requests work through the virtual IP, and %d directly"
            .formatted(served, COUNT, direct);
    if (direct < ENOUGH) {
      throw new AssertionError("the healthy nodes do not serve: " + text);
    }
    if (served < ENOUGH) {
      throw new AssertionError("the virtual IP does not serve: " + text);
    }
    return text;
  }
}
