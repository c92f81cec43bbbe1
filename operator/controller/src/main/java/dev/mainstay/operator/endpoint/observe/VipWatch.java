package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.OutageTracker.Attempt;
import dev.mainstay.operator.protocol.report.PollPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides when and how one virtual IP is asked for its holder, and which answers count. See
 * docs/failover.md#how-an-outage-is-measured.
 *
 * <p>At rest it mostly touches the address: it opens a connection and asks nothing. That is cheap,
 * because only the holder's kernel has to answer. When an answer is missing or the holder changes,
 * it asks closely: a question on a new connection each time, without waiting for earlier answers.
 * Otherwise it would ask least often during an outage, when the answer matters most.
 *
 * <p>It does not sleep itself and starts no thread, so tests can run it in simulated time. For one
 * thread, except {@link #view}.
 */
final class VipWatch {
  /**
   * Time between two touches. A connection that is not there by then is missing. So the start of an
   * outage is known to one of these intervals.
   */
  static final Duration AT_REST = Duration.ofMillis(25);

  /** The same for a replica whose measurements count only without others; see {@link Viewpoint}. */
  static final Duration AT_REST_WITHOUT_NEED = Duration.ofMillis(250);

  /** Time between two questions at rest. A touch does not show who has the address. */
  static final Duration QUESTION_AT_REST = Duration.ofSeconds(1);

  static final Duration CLOSELY = Duration.ofMillis(25);

  /** Time between two questions while an outage is brief, so that its end is exact. */
  static final Duration IN_BRIEF_OUTAGE = Duration.ofMillis(10);

  /** Time without a failed attempt or a new holder after which the watch is at rest again. */
  static final Duration STEADY = Duration.ofSeconds(2);

  /** An attempt that starts so long after its time shows that the process stood still. */
  private static final Duration LATE = Duration.ofMillis(10);

  /** Attempts must fail for this long to be an outage. */
  private static final Duration SHORTEST_OUTAGE = Duration.ofMillis(40);

  /** An outage that lasts longer is told before it ends. */
  private static final Duration BRIEF = Duration.ofSeconds(1);

  private static final AddressView NOT_PROBED = new AddressView(null, false, null, null);

  /** Ways to reach the virtual IP. None of them throws if there is no answer. */
  interface Line {
    /**
     * Opens a connection and ends it without a question. Returns whether it was accepted in time.
     */
    boolean touch(Duration patience);

    /** Asks for the holder on a new connection. */
    Future<Answer> ask();

    /** The same, but waits for the answer. That needs no other thread. */
    Answer askAndWait();

    /** Whether this node lacks the address family, so that a missing answer says nothing. */
    boolean lacksFamily();
  }

  /**
   * Result of a question on a new connection.
   *
   * @param startedNanos when the connection was started. On a busy machine, this can be a tenth of
   *     a second after the question.
   * @param holder empty if there was no answer in time
   */
  record Answer(long startedNanos, Optional<String> holder) {}

  private record Question(long dueNanos, long askedNanos, Instant askedAt, Future<Answer> answer) {
    Attempt attempt() {
      Answer got = answer.resultNow();
      return new Attempt(
          got.startedNanos(),
          askedAt.plusNanos(got.startedNanos() - askedNanos),
          got.holder().orElse(null),
          isLate(got.startedNanos(), dueNanos));
    }
  }

  private final Line line;
  private final Consumer<Transition> onTransition;
  private final Runnable onNews;
  private final OutageTracker tracker;
  private final Supplier<Viewpoint> viewpoint;

  /**
   * Questions on new connections whose answers have not been taken, in the order of their start.
   */
  private final Queue<Question> questions = new ArrayDeque<>();

  /** Failed attempts after a good one. They count if more fail; see {@link #confirmsOutage}. */
  private final List<Attempt> doubtful = new ArrayList<>();

  /** Start of the newest connection whose answer was taken. */
  private long newest;

  /** Whether the current outage has been told. */
  private boolean outageReported;

  private long next;
  private long asked;
  private long closelyUntil;

  /** An outage that begins after the last good attempt is brief until then. */
  private long briefUntil;

  private volatile AddressView view = NOT_PROBED;

  /**
   * Creates a watch.
   *
   * @param onTransition gets each move of the address, and each outage after its end
   * @param onNews called at the first answer, and once in an outage that is not brief
   */
  VipWatch(
      OutageTracker tracker,
      Supplier<Viewpoint> viewpoint,
      Line line,
      long now,
      Consumer<Transition> onTransition,
      Runnable onNews) {
    this.tracker = tracker;
    this.viewpoint = viewpoint;
    this.line = line;
    this.onTransition = onTransition;
    this.onNews = onNews;
    this.next = now;
    this.newest = now - 1;
    this.closelyUntil = now + STEADY.toNanos();
    this.briefUntil = now;
  }

  AddressView view() {
    return view;
  }

  /** Nanoseconds from {@code now} to the next call of {@link #ask}; not positive if it is due. */
  long pause(long now) {
    return next - now;
  }

  /**
   * Takes the answers that have arrived, and asks the next question.
   *
   * @param now monotonic nanoseconds
   * @param at the same moment as wall-clock time
   */
  void ask(long now, Instant at) {
    long due = next;
    next = now + CLOSELY.toNanos();
    takeAnswers(now);
    Optional<String> holder = tracker.holder();
    if (inBriefOutage(now) && holder.filter(viewpoint.get()::counts).isPresent()) {
      next = now + IN_BRIEF_OUTAGE.toNanos();
    }
    if (holder.isPresent() && atRest(now)) {
      Viewpoint from = viewpoint.get();
      if (from.self().equals(holder.get())) {
        askOwnNode(due, now, at);
        return;
      }
      Duration pause = from.counts(holder.get()) ? AT_REST : AT_REST_WITHOUT_NEED;
      next = now + pause.toNanos();
      // The address may have moved while the process stood still.
      if (now - asked < QUESTION_AT_REST.toNanos() && !isLate(now, due)) {
        accept(new Attempt(now, at, line.touch(pause) ? holder.get() : null, false), now);
        return;
      }
    }
    asked = now;
    questions.add(new Question(due, now, at, line.ask()));
  }

  /** On the holder itself, the kernel would answer each touch even without a network. */
  private void askOwnNode(long due, long now, Instant at) {
    questions.add(new Question(due, now, at, CompletableFuture.completedFuture(line.askAndWait())));
    takeAnswers(now);
    if (atRest(now)) {
      next = now + PollPhase.REPLICA.after(at).toNanos();
    }
  }

  private static boolean isLate(long started, long due) {
    return started - due > LATE.toNanos();
  }

  private boolean atRest(long now) {
    return questions.isEmpty() && doubtful.isEmpty() && now - closelyUntil >= 0;
  }

  private boolean inBriefOutage(long now) {
    return (!doubtful.isEmpty() || tracker.downSince().isPresent()) && now - briefUntil < 0;
  }

  private void takeAnswers(long now) {
    while (!questions.isEmpty() && questions.element().answer().isDone()) {
      Attempt attempt = questions.remove().attempt();
      // On a busy machine, threads may overtake each other.
      if (attempt.startedNanos() - newest > 0) {
        newest = attempt.startedNanos();
        accept(attempt, now);
      }
    }
  }

  /**
   * Attempts also fail for a moment when a HAProxy is replaced, when the address moves as planned,
   * and on a busy machine. That is no outage.
   */
  private void accept(Attempt attempt, long now) {
    if (!attempt.good() && line.lacksFamily()) {
      tracker.forget();
      doubtful.clear();
      view = NOT_PROBED;
      outageReported = false;
      next = now + QUESTION_AT_REST.toNanos();
      return;
    }
    if (confirmsOutage(attempt)) {
      for (Attempt failed : doubtful) {
        var _ = tracker.accept(failed);
      }
    } else if (!attempt.good() && tracker.downSince().isEmpty()) {
      doubtful.add(attempt);
      return;
    }
    boolean followsLate = !doubtful.isEmpty() && doubtful.getFirst().late();
    doubtful.clear();
    boolean firstAnswer = attempt.good() && tracker.holder().isEmpty();
    Optional<Transition> transition = tracker.accept(followsLate ? attempt.asLate() : attempt);
    if (attempt.good()) {
      briefUntil = attempt.startedNanos() + BRIEF.toNanos();
    }
    if (!attempt.good() || transition.isPresent()) {
      closelyUntil = now + STEADY.toNanos();
    }
    view =
        new AddressView(
            tracker.holder().orElse(null),
            attempt.good(),
            attempt.startedAt(),
            tracker.downSince().orElse(null));
    transition.ifPresent(onTransition);
    boolean lasts =
        tracker
            .downSince()
            .filter(since -> Duration.between(since, attempt.startedAt()).compareTo(BRIEF) >= 0)
            .isPresent();
    if (firstAnswer || (lasts && !outageReported)) {
      onNews.run();
    }
    outageReported = lasts;
  }

  /** A good attempt confirms it only if it comes too late to show that the failures were brief. */
  private boolean confirmsOutage(Attempt attempt) {
    if (doubtful.isEmpty()) {
      return false;
    }
    long span = attempt.startedNanos() - doubtful.getFirst().startedNanos();
    return attempt.good()
        ? doubtful.size() > 1 && span >= SHORTEST_OUTAGE.plus(CLOSELY).toNanos()
        : span >= SHORTEST_OUTAGE.toNanos();
  }
}
