package dev.mainstay.e2e.bench.fault;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;

/** Changes the spec, so that the operator rolls out the change on all nodes. */
public final class RollOut implements Fault {
  private static final Duration LIMIT = Duration.ofMinutes(6);

  private final Mainstay mainstay;
  private final List<String> specs;
  private int next;

  /**
   * @param specs the runs alternate between them, because the same spec again would change nothing
   */
  public RollOut(Mainstay mainstay, List<String> specs) {
    this.mainstay = mainstay;
    this.specs = List.copyOf(specs);
  }

  @Override
  public void strike(LabNode holder) {
    mainstay.change(specs.get(next));
    next = (next + 1) % specs.size();
    Waiting.until(
        "the change is rolled out",
        LIMIT,
        // Each request takes CPU time on the machine that also measures, so there are few.
        Duration.ofSeconds(2),
        mainstay::rolledOut);
  }

  @Override
  public Duration untilReported() {
    return Duration.ZERO;
  }

  @Override
  public void repair(LabNode holder) {}
}
