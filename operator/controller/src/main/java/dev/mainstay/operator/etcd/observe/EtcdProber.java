package dev.mainstay.operator.etcd.observe;

import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.Disks;
import dev.mainstay.operator.etcd.quorum.Membership;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.Round;
import dev.mainstay.operator.etcd.quorum.StateMessage;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.quorum.TopologyView.StateChange;
import dev.mainstay.operator.etcd.quorum.TopologyViewUpdater;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks every member in rounds, from start to close. It does not depend on the API server, the
 * leader election or the reconcilers. Thread-safe.
 */
public final class EtcdProber implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdProber.class);

  /**
   * While etcd is healthy, the status and the member list of each member are read at this interval.
   */
  private static final Duration DETAILS = Duration.ofSeconds(10);

  private final Supplier<EtcdTargets> targets;
  private final EtcdClient client;
  private final Clock clock;
  private final LongSupplier nanos;
  private final ProbeTimes times;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final MetricsReader metrics;
  private final RestoreRecordReader restoreRecord;
  private final List<Consumer<EtcdObservation>> listeners = new CopyOnWriteArrayList<>();
  private volatile @Nullable EtcdObservation latest;
  private volatile @Nullable RestoreStatus writtenRestore;
  private TopologyView first = TopologyView.INITIAL;
  private long detailsRead;
  private @Nullable Long slowRound;
  private volatile boolean closed;

  /**
   * Creates a prober that is not started yet.
   *
   * @param targets whom to ask; it must neither block nor throw
   * @param client the caller closes it
   * @param detour for members that have no metrics on the client port
   * @param nanos a monotonic counter in nanoseconds
   */
  public EtcdProber(
      Supplier<EtcdTargets> targets,
      EtcdClient client,
      MetricsDetour detour,
      Clock clock,
      LongSupplier nanos,
      ProbeTimes times) {
    this.targets = targets;
    this.client = client;
    this.clock = clock;
    this.nanos = nanos;
    this.times = times;
    this.metrics = new MetricsReader(client, detour, times, nanos, threads);
    this.restoreRecord = new RestoreRecordReader(client, times.callTimeout().dividedBy(4));
  }

  /** Takes note of the restore in the status of the resource. */
  public void recorded(@Nullable RestoreStatus restore) {
    writtenRestore = restore;
  }

  /** Continues with the knowledge of an earlier process. Call it before {@link #start}. */
  public void resume(Membership membership, List<StateChange> history) {
    first = TopologyView.resumed(membership, history);
  }

  /** Starts the rounds on their own thread. Call it once. */
  public void start() {
    var _ = Thread.ofPlatform().daemon().name("etcd-prober").start(this::rounds);
  }

  /** The latest round; empty before the first, and while there is no resource. */
  public Optional<EtcdObservation> latest() {
    return Optional.ofNullable(latest);
  }

  /** Where this member has answered in the latest round. */
  public Optional<URI> url(long member) {
    return latest()
        .flatMap(
            seen -> {
              Map<String, URI> asked =
                  Addresses.of(targets.get(), seen.view().latest().membership(), seen.answers());
              return seen.answers().stream()
                  .filter(answer -> answer.memberId() == member)
                  .flatMap(answer -> Stream.ofNullable(asked.get(answer.host())))
                  .findFirst();
            });
  }

  /** Calls {@code listener} after every round on the prober's thread, so it must be quick. */
  public void listen(Consumer<EtcdObservation> listener) {
    listeners.add(listener);
  }

  @Override
  public void close() {
    closed = true;
    threads.shutdownNow();
  }

  private void rounds() {
    try {
      while (!closed) {
        long start = nanos.getAsLong();
        boolean confirmSoon = false;
        try {
          confirmSoon = round();
        } catch (RuntimeException e) {
          // A failed round must not end the loop. If all rounds fail, the observation becomes
          // stale.
          if (!closed) { // close() interrupts the running round
            LOG.atError().setCause(e).log("etcd probe aborted");
          }
        }
        Duration spent = Duration.ofNanos(nanos.getAsLong() - start);
        Duration rest = confirmSoon ? times.pause() : times.interval().minus(spent);
        Thread.sleep(rest.compareTo(times.pause()) > 0 ? rest : times.pause());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs one round. Returns whether the next one should follow soon to confirm a change. */
  boolean round() throws InterruptedException {
    EtcdTargets now = targets.get();
    if (now.topology().isEmpty()) {
      latest = null;
      return false;
    }
    // Taken before the requests. If the process is frozen while it waits, old answers must not look
    // new.
    Instant time = clock.instant();
    long counter = nanos.getAsLong();
    EtcdObservation last = latest;
    TopologyView before = last == null ? first : last.view();
    String problem = credentialProblem();
    List<Answer> previous = last == null ? List.of() : last.answers();
    Map<String, URI> addresses =
        problem.isEmpty() ? Addresses.of(now, before.latest().membership(), previous) : Map.of();
    List<Answer> answers = answers(addresses, last, counter);
    Performance performance =
        metrics.next(
            MetricsReader.Target.of(addresses, answers, now.nodes(), before, readsAreSlow(counter)),
            time);
    var round =
        new Round(
            time,
            now.nodes(),
            now.apiReachable(),
            answers,
            now.zones(),
            problem,
            performance,
            now.otherNodes(),
            now.backupRuns(),
            restoreRecord.text(),
            writtenRestore);
    TopologyView view = TopologyViewUpdater.next(before, round, now.rules(times.hold()));
    boolean changed = last == null || !EtcdObservation.publishesTheSame(before, view);
    boolean second = last != null && !last.confirmed();
    var observation =
        new EtcdObservation(now.topology(), time, counter, view, answers, changed, second);
    latest = observation;
    logTransition(before, observation);
    listeners.forEach(listener -> listener.accept(observation));
    return view.awaitsConfirmation();
  }

  /** Whether a recent round was slow, as it is if the leader's disk is. {@code begun}: this one. */
  private boolean readsAreSlow(long begun) {
    long now = nanos.getAsLong();
    if (now - begun > Disks.SLOW_SYNC.toNanos()) {
      slowRound = now;
    }
    return slowRound != null && now - slowRound < times.metricsInterval().toNanos();
  }

  private String credentialProblem() {
    try {
      client.refreshCredentials();
      return "";
    } catch (EtcdCallException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Asks all members. While etcd is healthy, most rounds consist of one read for each member, which
   * proves that it works as before. If any of these reads fails, the round asks in full.
   */
  private List<Answer> answers(
      Map<String, URI> addresses, @Nullable EtcdObservation last, long counter)
      throws InterruptedException {
    var probe = new MemberProbe(client, times.callTimeout(), nanos, threads);
    if (last != null && last.atRest() && counter - detailsRead < DETAILS.toNanos()) {
      // One after the other, because other threads would need more CPU time than the requests.
      List<Answer> same = new ArrayList<>();
      for (Map.Entry<String, URI> member : addresses.entrySet()) {
        Answer again = probe.again(member.getValue(), member.getKey(), last.answers());
        if (!again.complete()) {
          break;
        }
        same.add(again);
      }
      if (same.size() == addresses.size()) {
        return same;
      }
    }
    detailsRead = counter;
    List<Answer> answers = ask(addresses, probe);
    restoreRecord.refresh(addresses, answers, counter);
    return answers;
  }

  private List<Answer> ask(Map<String, URI> addresses, MemberProbe probe)
      throws InterruptedException {
    List<String> hosts = List.copyOf(addresses.keySet());
    List<Callable<Answer>> questions = new ArrayList<>();
    addresses.forEach((host, url) -> questions.add(() -> probe.ask(url, host)));
    // Each call has its own deadline. This limit is only for a call that ignores it.
    long limit = times.callTimeout().multipliedBy(2).toMillis();
    List<Future<Answer>> futures = threads.invokeAll(questions, limit, TimeUnit.MILLISECONDS);
    List<Answer> answers = new ArrayList<>();
    for (int i = 0; i < futures.size(); i++) {
      answers.add(answer(hosts.get(i), futures.get(i)));
    }
    return answers;
  }

  private static Answer answer(String host, Future<Answer> future) throws InterruptedException {
    try {
      return future.get();
    } catch (CancellationException e) {
      return new Answer(host, null, null, null, Failure.TIMEOUT, "no answer in time");
    } catch (ExecutionException e) {
      return new Answer(
          host, null, null, null, Failure.ERROR, "the probe was aborted: " + e.getMessage());
    }
  }

  private static void logTransition(TopologyView before, EtcdObservation now) {
    TopologyView view = now.view();
    if (view.state() != before.state()) {
      LOG.atInfo()
          .addKeyValue("name", now.topology())
          .addKeyValue("reason", StateMessage.of(view))
          .log("etcd is {}, was {}", view.state(), before.state());
    }
  }
}
