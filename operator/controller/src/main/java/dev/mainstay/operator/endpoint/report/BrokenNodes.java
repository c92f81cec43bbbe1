package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Line;
import dev.mainstay.operator.status.Truth;

/** Names the nodes with a partial failure in a condition, if there are any. Pure. */
final class BrokenNodes {
  private BrokenNodes() {}

  /** Only the message changes. */
  static Line mention(Line line, PartialFailures broken) {
    return broken.isEmpty()
        ? line
        : new Line(line.truth(), line.reason(), line.message() + " " + broken.message());
  }

  /** The condition is False because of them. */
  static Line fail(Line line, PartialFailures broken) {
    return broken.isEmpty()
        ? line
        : new Line(
            Truth.FALSE, EndpointReason.PARTIAL_FAILURE, broken.message() + " " + line.message());
  }
}
