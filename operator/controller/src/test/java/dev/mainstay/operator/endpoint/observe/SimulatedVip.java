package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** A virtual IP and the watch of one replica in simulated time. Node a answers from the start. */
final class SimulatedVip implements VipWatch.Line {
  /** Whether the replica's node has no address of the family. */
  boolean withoutFamily;

  private static final Instant START = Instant.parse("2026-11-21T10:00:00Z");

  /** A question on a new connection that starts at this moment. */
  private record Waiting(long start, CompletableFuture<VipWatch.Answer> answer) {}

  final List<Transition> seen = new ArrayList<>();

  /** Time from a question or touch to its answer. */
  Supplier<Duration> delay = () -> Duration.ofMillis(1);

  /** Time from a question to the start of its new connection, on a busy machine. */
  Duration late = Duration.ZERO;

  /** Whether a question that nobody answers is refused at once. */
  boolean refuses;

  /** Nodes that could take the address over, the next one first. This replica is on node c. */
  List<String> successors = List.of("a", "b", "c");

  /** Number of connections that were opened without a question. */
  int touches;

  /** How often the watch told of something that is no transition. */
  int news;

  /** Number of questions. */
  int questions;

  /** By the nanosecond from which it applies: who answers; empty for nobody. */
  private final NavigableMap<Long, Optional<String>> holders = new TreeMap<>();

  private final List<Waiting> waiting = new ArrayList<>();
  private final VipWatch watch;
  private long now;
  private boolean moved;

  SimulatedVip() {
    holders.put(now, Optional.of("a"));
    watch =
        new VipWatch(
            new OutageTracker(ip("192.0.2.100"), "c"),
            () -> new Viewpoint("c", successors),
            this,
            now,
            seen::add,
            () -> news++);
  }

  /** This node answers from now on. A connection that is being opened breaks. */
  void holder(String node) {
    moved = holders.floorEntry(now).getValue().isPresent();
    holders.put(now, Optional.of(node));
  }

  /** Nobody answers from now on. */
  void nobody() {
    holders.put(now, Optional.empty());
  }

  /** The time passes, but the process does not run. */
  void standStill(Duration time) {
    now += time.toNanos();
    waiting.removeIf(this::answers);
  }

  void pass(Duration time) {
    long end = now + time.toNanos();
    while (now < end) {
      long pause = watch.pause(now);
      if (pause > 0) {
        now = Math.min(end, now + pause);
        waiting.removeIf(this::answers);
      } else {
        watch.ask(now, START.plusNanos(now));
      }
    }
  }

  @Override
  public boolean lacksFamily() {
    return withoutFamily;
  }

  @Override
  public boolean touch(Duration patience) {
    touches++;
    return delay.get().compareTo(patience) <= 0
        && holders.floorEntry(now).getValue().isPresent()
        && !brokenByMove();
  }

  /** A connection soon after a move fails, as if it had been opened during the move. */
  private boolean brokenByMove() {
    boolean broken = moved && now - holders.lastKey() < VipWatch.AT_REST.toNanos() / 2;
    moved = false;
    return broken;
  }

  @Override
  public Future<VipWatch.Answer> ask() {
    questions++;
    var question = new Waiting(now + late.toNanos(), new CompletableFuture<>());
    waiting.add(question);
    return question.answer();
  }

  @Override
  public VipWatch.Answer askAndWait() {
    questions++;
    Optional<String> holder = holders.floorEntry(now).getValue();
    var answer = new VipWatch.Answer(now, holder);
    now += answerTime(holder).toNanos();
    return answer;
  }

  /** Age of the newest attempt that the watch shows. */
  Duration ageOfView() {
    return Duration.between(watch.view().lastAttempt(), START.plusNanos(now));
  }

  private Duration answerTime(Optional<String> holder) {
    return holder.isPresent() || refuses ? delay.get() : AnswerPort.TIMEOUT;
  }

  private boolean answers(Waiting question) {
    Optional<String> holder =
        now < question.start() ? Optional.empty() : holders.floorEntry(question.start()).getValue();
    return now >= question.start() + answerTime(holder).toNanos()
        && question.answer().complete(new VipWatch.Answer(question.start(), holder));
  }
}
