package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;

/** Names the nodes with a partial failure in a condition, if there are any. Pure. */
final class BrokenNodes {
  private BrokenNodes() {}

  /** Only the message changes. */
  static ConditionResult mention(ConditionResult line, PartialFailures broken) {
    return broken.isEmpty()
        ? line
        : new ConditionResult(
            line.status(), line.reason(), line.message() + " " + broken.message());
  }

  /** The condition is False because of them. */
  static ConditionResult fail(ConditionResult line, PartialFailures broken) {
    return broken.isEmpty()
        ? line
        : new ConditionResult(
            ConditionStatus.FALSE,
            EndpointReason.PARTIAL_FAILURE,
            broken.message() + " " + line.message());
  }
}
