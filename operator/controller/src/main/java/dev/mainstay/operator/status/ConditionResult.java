package dev.mainstay.operator.status;

/** Status, reason and message of one condition, before it gets a type and times. */
public record ConditionResult(ConditionStatus status, Reason reason, String message) {
  public static final String NO_REPORTS = "No node has reported its status recently.";

  /** The same with a text after its message. */
  public ConditionResult append(String suffix) {
    return new ConditionResult(status, reason, message + suffix);
  }

  /** For a condition of a ControlPlaneEndpoint that was not observed yet. */
  public static ConditionResult unknown(String message) {
    return new ConditionResult(ConditionStatus.UNKNOWN, EndpointReason.NOT_OBSERVED, message);
  }
}
