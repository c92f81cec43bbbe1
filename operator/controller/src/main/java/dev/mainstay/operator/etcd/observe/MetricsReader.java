package dev.mainstay.operator.etcd.observe;

import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.status.RootCause;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the metrics of the members in the background, so that a slow page does not hold up a round.
 * Followers are read more often than the leader, because only their pages show the links between
 * them. While a member is missing the leader is read as often, because its page shows whether that
 * member lives, and also while a disk may be slow. For one thread.
 */
final class MetricsReader {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsReader.class);

  /** Every second round at the default interval. */
  private static final Duration FOLLOWERS = Duration.ofMillis(3500);

  /** A page says nothing about links when it is older than one round and this. */
  private static final Duration GRACE = Duration.ofSeconds(8);

  /** After this many failures a member is asked less often, because it logs each failed request. */
  private static final int PATIENCE = 3;

  private final EtcdClient client;
  private final MetricsDetour detour;
  private final ProbeTimes times;
  private final LongSupplier nanos;
  private final Executor threads;
  private final Map<Long, Source> sources = new HashMap<>();
  private Performance performance = Performance.NONE;

  /**
   * A member that answers.
   *
   * @param node address of the selected node that runs it; empty if there is none
   * @param seldom whether it is the leader, and no member is missing or slow
   */
  record Target(URI url, String host, Optional<String> node, boolean seldom) {
    /** The members that have just answered, by id. {@code known} says where they run. */
    static Map<Long, Target> of(
        Map<String, URI> addresses,
        List<Answer> answers,
        List<NodeFact> nodes,
        TopologyView known,
        boolean slowReads) {
      Map<Long, @Nullable String> nodeNames = new HashMap<>();
      known.latest().findings().forEach(f -> nodeNames.put(f.member().id(), f.node()));
      boolean well =
          !slowReads
              && known.disks().suspect() == null
              && known.latest().findings().stream().allMatch(MemberResult::good);
      Map<Long, Target> members = new HashMap<>();
      for (Answer answer : answers) {
        long id = answer.memberId();
        URI url = addresses.get(answer.host());
        if (id != 0 && url != null) {
          Optional<String> node =
              nodes.stream()
                  .filter(
                      n -> n.address().equals(answer.host()) || n.name().equals(nodeNames.get(id)))
                  .map(NodeFact::address)
                  .findFirst();
          boolean leader = answer.status() != null && answer.status().leader() == id;
          members.putIfAbsent(id, new Target(url, answer.host(), node, leader && well));
        }
      }
      return members;
    }
  }

  MetricsReader(
      EtcdClient client,
      MetricsDetour detour,
      ProbeTimes times,
      LongSupplier nanos,
      Executor threads) {
    this.client = client;
    this.detour = detour;
    this.times = times;
    this.nanos = nanos;
    this.threads = threads;
  }

  /** Reads the pages that are due, and returns the measurements. {@code members}: by id. */
  Performance next(Map<Long, Target> members, Instant now) throws InterruptedException {
    long time = nanos.getAsLong();
    sources.keySet().retainAll(members.keySet());
    List<Runnable> due = new ArrayList<>();
    members.forEach(
        (id, target) ->
            sources.computeIfAbsent(id, Source::new).task(target, now, time).ifPresent(due::add));
    var done = new CountDownLatch(due.size());
    for (Runnable task : due) {
      threads.execute(
          () -> {
            task.run();
            done.countDown();
          });
    }
    // A page takes milliseconds. One that is later counts in the next round.
    var _ = done.await(times.callTimeout().dividedBy(10).toMillis(), TimeUnit.MILLISECONDS);
    Map<Long, Reading> recent = new HashMap<>();
    List<MemberMetrics> measurements = new ArrayList<>();
    for (Source source : sources.values()) {
      source.recent(time).ifPresent(reading -> recent.put(source.member, reading));
      source.measurement().ifPresent(measurements::add);
    }
    performance = Performance.next(performance, measurements, members.keySet(), now);
    return performance.with(recent);
  }

  /** {@code nanos}: when the page was asked for. */
  private record Arrival(Reading reading, long nanos) {}

  /** The pages of one member. At most one request runs at a time. */
  private final class Source {
    private final long member;
    private volatile boolean running;
    private volatile @Nullable Arrival newest;
    private volatile int failures;
    private volatile boolean detoured;
    private @Nullable Long asked;
    private @Nullable Arrival measured;

    Source(long member) {
      this.member = member;
    }

    Optional<Runnable> task(Target target, Instant now, long time) {
      boolean seldom = failures >= PATIENCE || (target.seldom() && failures == 0);
      Duration every = seldom ? times.metricsInterval() : FOLLOWERS;
      if (running
          || (asked != null
              && time - asked < Math.min(every.toNanos(), times.metricsInterval().toNanos()))) {
        return Optional.empty();
      }
      asked = time;
      running = true;
      return Optional.of(() -> read(target, now, time));
    }

    Optional<Reading> recent(long time) {
      return Optional.ofNullable(newest)
          .filter(page -> time - page.nanos() <= times.interval().plus(GRACE).toNanos())
          .map(Arrival::reading);
    }

    /** The page for the next measurement of disk and network, if it is time for one. */
    Optional<MemberMetrics> measurement() {
      Arrival page = newest;
      if (page == null
          || (measured != null
              && page.nanos() - measured.nanos() < times.metricsInterval().toNanos())) {
        return Optional.empty();
      }
      measured = page;
      return Optional.of(page.reading().page());
    }

    private void read(Target target, Instant now, long time) {
      try {
        newest = new Arrival(new Reading(page(target), now), time);
        failures = 0;
      } catch (EtcdCallException e) {
        int before = failures;
        failures = Math.min(before + 1, PATIENCE);
        if (before == 0) {
          LOG.atInfo()
              .addKeyValue("member", Member.hex(member))
              .addKeyValue("error", RootCause.of(e))
              .log(
                  "metrics of an etcd member cannot be read; its peer connections and latencies"
                      + " are unknown");
        }
      } finally {
        running = false;
      }
    }

    /** Begins with the way that worked last. */
    private MemberMetrics page(Target target) throws EtcdCallException {
      try {
        return page(target, detoured);
      } catch (EtcdCallException first) {
        try {
          MemberMetrics page = page(target, !detoured);
          detoured = !detoured;
          return page;
        } catch (EtcdCallException second) {
          throw new EtcdCallException(
              Failure.UNREACHABLE, first.getMessage() + "; " + second.getMessage(), second);
        }
      }
    }

    private MemberMetrics page(Target target, boolean byDetour) throws EtcdCallException {
      MemberMetrics page =
          byDetour
              ? detour.read(member, target.host(), target.node())
              : client.metrics(target.url(), times.metricsInterval().dividedBy(3));
      if (page.memberId() != member) {
        throw new EtcdCallException(Failure.ERROR, "the metrics belong to another member", null);
      }
      return page;
    }
  }
}
