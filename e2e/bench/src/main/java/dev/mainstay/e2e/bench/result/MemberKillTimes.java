package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;

/** How soon the resource showed the loss of an etcd member. The content of {@code etcd.json}. */
@JsonPropertyOrder({"scenario", "runs", "minMs", "medianMs", "p99Ms"})
public record MemberKillTimes(String scenario, int runs, long minMs, long medianMs, long p99Ms) {
  public static MemberKillTimes of(List<Long> millis) {
    Spread spread = Spread.of(millis);
    return new MemberKillTimes(
        "member-kill", millis.size(), spread.min(), spread.median(), spread.p99());
  }
}
