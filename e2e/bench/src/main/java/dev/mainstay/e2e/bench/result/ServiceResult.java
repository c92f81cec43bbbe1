package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What was measured for one row of the benchmark of Services, and where. */
public record ServiceResult(ServiceRow row, Machine machine, Figures figures) {
  /** The figures of one kind of row. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
  @JsonSubTypes({
    @JsonSubTypes.Type(Times.class),
    @JsonSubTypes.Type(Churn.class),
    @JsonSubTypes.Type(Idle.class),
    @JsonSubTypes.Type(Growth.class),
    @JsonSubTypes.Type(Sizes.class),
    @JsonSubTypes.Type(Series.class),
    @JsonSubTypes.Type(LargeCluster.class)
  })
  public sealed interface Figures {
    /** Returns them for a cell of the table. */
    String text();
  }

  /**
   * A time for each run.
   *
   * @param limitMillis stands for a run that had not ended by then
   */
  public record Times(List<Long> millis, long limitMillis) implements Figures {
    @Override
    public String text() {
      Spread spread = Spread.of(millis);
      if (millis.size() == 1 || spread.min() == limitMillis) {
        return "%s (%s)"
            .formatted(text(spread.min()), millis.size() == 1 ? "1 run" : millis.size() + " runs");
      }
      return "%s, %s (%d runs)"
          .formatted(text(spread.median()), text(spread.slowest()), millis.size());
    }

    private String text(long time) {
      return time == limitMillis
          ? "not within " + Duration.ofMillis(time).toSeconds() + " s"
          : time + " ms";
    }
  }

  /**
   * What others noticed of Services that came and went.
   *
   * @param moves of the addresses of other Services
   * @param apiMoves of the API's address
   */
  public record Churn(long moves, long apiMoves, long failed, long requests) implements Figures {
    @Override
    public String text() {
      return "%d moves of other addresses, %d of the API's; %d of %d requests failed"
          .formatted(moves, apiMoves, failed, requests);
    }
  }

  /** What the pool's pod uses on each node. */
  public record Idle(List<Pod> pods) implements Figures {
    /** The sum of a pod's containers. The CPU time is in per cent of one core. */
    public record Pod(String node, double cpuPercent, long memoryMiB) {}

    @Override
    public String text() {
      return pods.stream()
          .map(
              pod ->
                  String.format(
                      Locale.ROOT,
                      "%s %.1f %%, %d MiB",
                      pod.node(),
                      pod.cpuPercent(),
                      pod.memoryMiB()))
          .collect(Collectors.joining("; "));
    }
  }

  /** What pools of different sizes use. */
  public record Sizes(List<Size> pools) implements Figures {
    /** The mean of a pool's pods, in the units of {@link Idle.Pod}. */
    public record Size(String range, double cpuPercent, double memoryMiB) {}

    @Override
    public String text() {
      return pools.stream()
          .map(
              p ->
                  String.format(
                      Locale.ROOT,
                      "%s: %.2f %%, %.0f MiB",
                      p.range(),
                      p.cpuPercent(),
                      p.memoryMiB()))
          .collect(Collectors.joining("; "));
    }
  }

  /** Services that were created one after the other, and stayed. */
  public record Series(List<Long> firstAnswerMillis, long otherMoves) implements Figures {
    @Override
    public String text() {
      Spread spread = Spread.of(firstAnswerMillis);
      return "%d Services, first answer: median %d ms, slowest %d ms; %d moves of other addresses"
          .formatted(firstAnswerMillis.size(), spread.median(), spread.slowest(), otherMoves);
    }
  }

  /** A pool that has become ready among many Nodes. */
  public record LargeCluster(long readySeconds, Growth leader) implements Figures {
    @Override
    public String text() {
      return "Ready after %d s; the leader: %s".formatted(readySeconds, leader.text());
    }
  }

  /** The memory of the operator's leader. */
  public record Growth(long beforeMiB, long afterMiB) implements Figures {
    @Override
    public String text() {
      return "%d MiB before, %d MiB after".formatted(beforeMiB, afterMiB);
    }
  }
}
