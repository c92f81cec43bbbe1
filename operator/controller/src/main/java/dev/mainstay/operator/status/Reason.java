package dev.mainstay.operator.status;

/**
 * The reason of a condition or an Event, in CamelCase. Only enums implement it, because reasons are
 * API.
 */
public interface Reason {
  /** As written in {@code status.conditions[].reason}. */
  String text();
}
