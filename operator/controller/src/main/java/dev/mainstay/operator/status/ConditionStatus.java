package dev.mainstay.operator.status;

/**
 * The status of a condition. If something cannot be observed, it is UNKNOWN and not the last known
 * value.
 */
public enum ConditionStatus {
  TRUE("True"),
  FALSE("False"),
  UNKNOWN("Unknown");

  private final String text;

  ConditionStatus(String text) {
    this.text = text;
  }

  /** As written in {@code status.conditions[].status}. */
  public String text() {
    return text;
  }
}
