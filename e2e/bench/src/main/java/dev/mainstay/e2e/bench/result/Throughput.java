package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;

/**
 * The latency and CPU time that HAProxy adds, and how many connections it can carry. The JSON file
 * has the same fields.
 *
 * @param at time of the measurement, ISO 8601
 * @param costs one entry for each kind of load
 */
@JsonPropertyOrder({"at", "taken", "costs", "rollOut", "watches"})
public record Throughput(
    String at,
    @JsonProperty("taken") Testbed testbed,
    List<Cost> costs,
    LoadedRollOut rollOut,
    Watches watches) {
  public Throughput {
    costs = List.copyOf(costs);
  }

  /**
   * Compares the same load sent directly to an API server and through the virtual address. Both
   * alternate.
   *
   * @param load {@code requests on held connections} or {@code new connections}
   * @param perSecond rate of requests on both paths
   * @param haproxyCoresAtRest CPU usage of the holder's two HAProxy processes while the load goes
   *     directly to the API server; they still do health checks and answer the operator's probes
   * @param haproxyCpuSecondsPer10k additional CPU time for 10 000 requests through HAProxy
   */
  @JsonPropertyOrder({
    "load",
    "perSecond",
    "direct",
    "throughHAProxy",
    "haproxyCoresAtRest",
    "haproxyCpuSecondsPer10k"
  })
  public record Cost(
      String load,
      int perSecond,
      Side direct,
      Side throughHAProxy,
      double haproxyCoresAtRest,
      double haproxyCpuSecondsPer10k) {}

  /** Results of one path. Latencies are in microseconds and without failed requests. */
  @JsonPropertyOrder({"requests", "failed", "medianMicros", "p99Micros"})
  public record Side(int requests, int failed, long medianMicros, long p99Micros) {
    /** Computes the latencies from at least one successful request. */
    public static Side of(List<Long> micros, int failed) {
      Spread spread = Spread.of(micros);
      return new Side(micros.size() + failed, failed, spread.median(), spread.p99());
    }
  }

  /**
   * A roll-out of new HAProxy settings, which replaces six pods, while clients open new
   * connections.
   *
   * @param wantedPerSecond the highest rate that may be tried
   * @param perSecond highest rate at which half of the answers took at most {@value
   *     #MOST_MEDIAN_MILLIS} ms
   */
  @JsonPropertyOrder({
    "wantedPerSecond",
    "perSecond",
    "requests",
    "failed",
    "longestOutageMs",
    "latenessMs"
  })
  public record LoadedRollOut(
      int wantedPerSecond,
      int perSecond,
      int requests,
      int failed,
      long longestOutageMs,
      long latenessMs) {
    /** Without load an answer takes 2 ms. The roll-out also needs a part of the machine. */
    public static final int MOST_MEDIAN_MILLIS = 10;
  }

  /**
   * Open watch connections through the virtual address. At first nothing happens, then the operator
   * rolls out new HAProxy settings, which also replaces the two HAProxy pods of the holder.
   *
   * @param opened watches that the API server answered with 200
   * @param lostAtRest watches that were closed by the other side while nothing happened
   * @param lostInRollOut watches that were closed by the other side during the roll-out
   * @param newMeanwhile new connections that were tried during the roll-out
   * @param refusedMeanwhile new connections that failed during the roll-out
   * @param haproxyMiBBefore anonymous memory of the holder's two HAProxy processes before
   * @param haproxyMiBHeld the same with all watches open
   */
  @JsonPropertyOrder({
    "wanted",
    "opened",
    "heldSeconds",
    "lostAtRest",
    "lostInRollOut",
    "newMeanwhile",
    "refusedMeanwhile",
    "haproxyMiBBefore",
    "haproxyMiBHeld"
  })
  public record Watches(
      int wanted,
      int opened,
      long heldSeconds,
      int lostAtRest,
      int lostInRollOut,
      int newMeanwhile,
      int refusedMeanwhile,
      double haproxyMiBBefore,
      double haproxyMiBHeld) {
    double kibPerConnection() {
      return opened == 0 ? 0 : (haproxyMiBHeld - haproxyMiBBefore) * 1024 / opened;
    }
  }
}
