package dev.mainstay.operator.agent.node;

/** The clocks of the node. Tests have one that does not wait. */
public interface Time {
  /** A clock that never jumps. */
  long millis();

  /** The node's date and time, with milliseconds and in UTC. It may jump. */
  String now();

  void sleep(long millis);
}
