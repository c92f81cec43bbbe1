package dev.mainstay.operator.etcd.observe;

import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.quorum.Answer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests to one member. There are three: status, linearizable read, local member list.
 */
record MemberProbe(
    EtcdClient client, Duration timeout, LongSupplier nanos, ExecutorService threads) {

  Answer ask(URI url, String host) throws InterruptedException {
    return answer(url, host).withServedUntil(client.servedUntil(url).orElse(null));
  }

  /**
   * Sends only one read. Returns the last answer if the member works as before, and otherwise one
   * that is not complete. The time limit is short, because the three requests may follow.
   */
  Answer again(URI url, String host, List<Answer> last) {
    Duration brief = timeout.dividedBy(4);
    return last.stream()
        .filter(known -> known.host().equals(host))
        .filter(known -> worksAs(known.status(), url, brief))
        .findFirst()
        .orElse(new Answer(host, null, null, null, Failure.ERROR, "previous status not confirmed"));
  }

  private boolean worksAs(@Nullable MemberStatus known, URI url, Duration limit) {
    return known != null && client.worksAsBefore(url, known, limit);
  }

  private Answer answer(URI url, String host) throws InterruptedException {
    long start = nanos.getAsLong();
    MemberStatus status = null;
    EtcdCallException statusFailed = null;
    try {
      status = client.status(url, timeout);
    } catch (EtcdCallException e) {
      if (!e.failure().answered()) {
        return new Answer(host, null, null, null, e.failure(), text(e));
      }
      // If etcd's own user management is on, the status may be refused while the read works.
      statusFailed = e;
    }
    Duration left = left(start);
    Future<@Nullable MemberView> view = threads.submit(() -> members(url, left));
    ReadProof read = null;
    EtcdCallException readFailed = null;
    try {
      read = client.linearizableRead(url, left);
    } catch (EtcdCallException e) {
      readFailed = e;
    }
    EtcdCallException failed =
        read != null ? null : statusFailed != null ? statusFailed : readFailed;
    return new Answer(
        host,
        status,
        read,
        result(view),
        failed == null ? null : failed.failure(),
        failed == null ? "" : text(failed));
  }

  private static @Nullable MemberView result(Future<@Nullable MemberView> view)
      throws InterruptedException {
    try {
      return view.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("member list of etcd", e.getCause());
    }
  }

  private @Nullable MemberView members(URI url, Duration left) {
    try {
      return client.localMembers(url, left);
    } catch (EtcdCallException e) {
      // Learners refuse this call; for other members the status or the read has the error.
      return null;
    }
  }

  /**
   * The time left for the other requests, at least a quarter of the timeout. Otherwise a slow
   * member would look like an isolated one.
   */
  private Duration left(long start) {
    Duration left = timeout.minusNanos(nanos.getAsLong() - start);
    Duration least = timeout.dividedBy(4);
    return left.compareTo(least) > 0 ? left : least;
  }

  private static String text(EtcdCallException e) {
    return e.failure() == Failure.TIMEOUT ? "no answer in time" : String.valueOf(e.getMessage());
  }
}
