package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.Map;

/** Example runs for the tests. */
public final class Samples {
  public static final RowKey BALANCED_KILL =
      new RowKey(MeasuredSystem.MAINSTAY_BALANCED, Scenario.NODE_KILL);
  public static final RowKey BALANCED_ROLLOUT =
      new RowKey(MeasuredSystem.MAINSTAY_BALANCED, Scenario.ROLLOUT);
  public static final RowKey FAST_KILL =
      new RowKey(MeasuredSystem.MAINSTAY_FAST, Scenario.NODE_KILL);
  public static final RowKey TUNED_KILL =
      new RowKey(MeasuredSystem.KUBE_VIP_TUNED, Scenario.NODE_KILL);
  public static final Testbed HERE =
      new Testbed(new Machine(2, 24000, "6.18"), Map.of("node:dev", "sha256:0123456789abcdef"));

  /**
   * Two node kills, a roll-out, and the node kill of a competitor. In the second node kill the
   * probe was late and the resource reported the outage.
   */
  public static final FaultTable TABLE =
      FaultTable.EMPTY
          .with(TUNED_KILL, "kube-vip, lease 5/3/1 s", HERE, run(400, 8100, 9, null, 100))
          .with(BALANCED_ROLLOUT, "Balanced", HERE, run(0, 0, 3, null, 120))
          .with(BALANCED_KILL, "Balanced", HERE, run(20, 420, 12, null, 60))
          .with(BALANCED_KILL, "Balanced", HERE, run(18, 380, 77, 370L, 80));

  private Samples() {}

  public static FaultRun run(int failed, long outage, long late, Long reported, long seconds) {
    return new FaultRun(
        "2026-11-21T10:00:%02dZ".formatted(seconds % 60),
        outage,
        outage + 40,
        1000,
        failed,
        failed / 2,
        reported,
        late,
        true,
        1,
        seconds,
        null,
        null,
        null,
        null,
        null);
  }
}
