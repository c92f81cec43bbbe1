package dev.mainstay.e2e.lab;

import dev.mainstay.e2e.lab.OutageReport.Attempt;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Opens a new TLS connection at a fixed pace and requests {@code /version}. It never waits for
 * earlier attempts, so a slow answer cannot hide the failures after it; but see {@link
 * Builder#asLoad}. The probe knows nothing about the operator and shares no code with it.
 */
public final class OutageProbe implements AutoCloseable {
  private static final int WARM_UP_ATTEMPTS = 100;
  private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(60);

  /** All attempts must succeed and start on time for this long before the recording starts. */
  private static final Duration CALM = Duration.ofSeconds(2);

  private static final long ON_TIME_NANOS = 20_000_000;

  /** So few that a slow machine answers them all well within the time limit. */
  static final int OPEN_UNDER_LOAD = 16;

  private final HttpAttempt target;
  private final Semaphore open;
  private final Duration pace;
  private final Duration timeout;
  private final Queue<Attempt> attempts = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final AtomicLong lateNanos = new AtomicLong();
  private final AtomicInteger calmAttempts = new AtomicInteger();
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private volatile boolean recording;
  private volatile @Nullable Instant lastFailure;
  private final Thread pacer;

  private OutageProbe(HttpAttempt target, Duration pace, Duration timeout, int mostOpen) {
    this.target = target;
    this.open = new Semaphore(mostOpen);
    this.pace = pace;
    this.timeout = timeout;
    this.pacer = Thread.ofPlatform().name("outage-probe").daemon().unstarted(this::run);
  }

  /** Describes a probe with a new connection every 20 ms and a time-out of 1 s. */
  public static Builder to(String address, int port) {
    return new Builder(address, port);
  }

  /** Describes a probe and starts it. */
  public static final class Builder {
    private final String address;
    private final int port;
    private Duration pace = Duration.ofMillis(20);
    private Duration timeout = Duration.ofSeconds(1);
    private Duration calmLimit = Duration.ofSeconds(60);

    // Anonymous users may request /version, and the server answers it with almost no CPU time. For
    // /livez it runs thirty checks. At 200 requests per second that would overload a small machine.
    private String path = "/version";

    private boolean secure = true;
    private @Nullable SSLContext user;
    private int mostOpen = Integer.MAX_VALUE;

    private Builder(String address, int port) {
      this.address = address;
      this.port = port;
    }

    /** Sets the time between the starts of two attempts. 5 ms gives 200 connections per second. */
    public Builder every(Duration time) {
      this.pace = time;
      return this;
    }

    /**
     * Sets the time limit for a whole attempt, from the connection to the answer. With the default
     * of 1 s a lost SYN is a failure. With a longer time-out it is not, and neither is a machine
     * that is busy for a second.
     */
    public Builder timeout(Duration time) {
      this.timeout = time;
      return this;
    }

    /**
     * Sets a time limit for faults that clients must not notice. One API server may be slow on a
     * busy machine.
     */
    public Builder patient() {
      return timeout(Duration.ofSeconds(5));
    }

    /**
     * Like {@link #patient}, for a pace that may be more than the machine can carry. Attempts are
     * left out while many are open, or else the probe's own backlog would cause time-outs. Each
     * request that is lost still fails, but the length of an outage is not exact.
     */
    public Builder asLoad() {
      this.mostOpen = OPEN_UNDER_LOAD;
      return patient();
    }

    /** Sets how long {@link #start} waits for a calm machine. The default is a minute. */
    public Builder calmLimit(Duration time) {
      this.calmLimit = time;
      return this;
    }

    /** Reads an object from etcd with these certificates, instead of the path. */
    public Builder readingAs(SSLContext certificates) {
      this.user = certificates;
      return this;
    }

    /** Speaks HTTP without TLS. */
    public Builder withoutTls() {
      this.secure = false;
      return this;
    }

    /** Sets the requested path. The status of a good answer is 200. */
    public Builder path(String value) {
      this.path = value;
      return this;
    }

    /**
     * Starts the probe. First it makes one attempt after the other until 100 in a row succeed. Then
     * it makes attempts at the fixed pace, and records them as soon as they have succeeded and
     * started on time for two seconds. After {@link #calmLimit} it records in any case, and {@link
     * OutageReport#maxLatenessMillis} shows how late the attempts were.
     *
     * @throws LabException if there are no 100 good attempts in a row within a minute
     */
    public OutageProbe start() {
      var attempt =
          user == null
              ? new HttpAttempt(address, port, secure, path, timeout)
              : new HttpAttempt(address, port, user, timeout);
      // The first attempts are slow, because the Java code is not compiled yet. At the full pace,
      // more and more of them would wait on a busy machine.
      long end = System.nanoTime() + WARM_UP_LIMIT.toNanos();
      for (int good = 0; good < WARM_UP_ATTEMPTS; ) {
        if (attempt.run().failure() == null) {
          good++;
        } else {
          good = 0;
          Waiting.sleep(pace);
        }
        if (System.nanoTime() > end) {
          attempt.close();
          throw new LabException(
              "%s gave no %d good answers in a row within %d s; nothing can be measured"
                  .formatted(
                      Family.hostPort(address, port), WARM_UP_ATTEMPTS, WARM_UP_LIMIT.toSeconds()));
        }
      }
      var probe = new OutageProbe(attempt, pace, timeout, mostOpen);
      Evidence.add("probe-%s-%d.txt".formatted(address, port), probe::record);
      probe.pacer.start();
      probe.awaitCalm(calmLimit);
      return probe;
    }
  }

  private void run() {
    long due = System.nanoTime();
    while (!stopping.get()) {
      long now = System.nanoTime();
      if (now < due) {
        LockSupport.parkNanos(due - now);
        continue;
      }
      long planned = due;
      try {
        executor.execute(() -> attempt(planned));
      } catch (RejectedExecutionException e) {
        return; // the probe was closed just now
      }
      due += pace.toNanos();
    }
  }

  private void awaitCalm(Duration limit) {
    long end = System.nanoTime() + limit.toNanos();
    while (calmAttempts.get() < CALM.dividedBy(pace) && System.nanoTime() < end) {
      Waiting.sleep(pace);
    }
    recording = true;
  }

  private void attempt(long plannedNanos) {
    Instant start = Instant.now();
    long began = System.nanoTime();
    boolean counts = recording;
    lateNanos.accumulateAndGet(counts ? began - plannedNanos : 0, Math::max);
    if (began - plannedNanos > timeout.toNanos()) {
      return; // A late attempt would only add load to a busy machine. The report has the lateness.
    }
    if (!open.tryAcquire()) {
      return;
    }
    HttpAttempt.Result result = target.run();
    open.release();
    if (!counts) {
      boolean calm = result.failure() == null && began - plannedNanos < ON_TIME_NANOS;
      var _ = calmAttempts.updateAndGet(n -> calm ? n + 1 : 0);
      return;
    }
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    Attempt ended = new Attempt(start, took, result.failure(), result.connected()).within(timeout);
    if (ended.failure() != null) {
      lastFailure = Instant.now();
    }
    attempts.add(ended);
  }

  /**
   * Waits until no attempt has failed for {@code quiet}, for at most {@code limit}.
   *
   * @return whether it became quiet
   */
  public boolean awaitQuiet(Duration quiet, Duration limit) {
    Instant began = Instant.now();
    Instant end = began.plus(limit);
    while (Instant.now().isBefore(end)) {
      Instant failure = lastFailure;
      Instant since = failure == null || failure.isBefore(began) ? began : failure;
      if (since.plus(quiet).isBefore(Instant.now())) {
        return true;
      }
      Waiting.sleep(Duration.ofMillis(20));
    }
    return false;
  }

  /** Returns a report about all finished attempts so far. */
  public OutageReport report() {
    return OutageReport.of(List.copyOf(attempts), Duration.ofNanos(lateNanos.get()).toMillis());
  }

  /** Returns a line for each finished attempt, and the summary. */
  private String record() {
    return attempts.stream()
            .sorted(Comparator.comparing(Attempt::start))
            .map(
                a ->
                    a.start()
                        + " "
                        + a.took().toMillis()
                        + " ms "
                        + Objects.toString(a.failure(), "ok")
                        + "\n")
            .collect(Collectors.joining())
        + report().summary();
  }

  /** Stops the probe, waits for the running attempts, and returns the report. */
  public OutageReport stop() {
    close();
    return report();
  }

  /** Stops the probe. */
  @Override
  public void close() {
    stopping.set(true);
    executor.close();
    target.close();
  }
}
