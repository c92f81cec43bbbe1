package dev.mainstay.operator.agent.node;

import java.util.function.Consumer;

/** Logs a problem once, for as long as it stays the same. Safe for concurrent use. */
public final class ProblemLog {
  private final Consumer<String> log;
  private String last = "";

  public ProblemLog(Consumer<String> log) {
    this.log = log;
  }

  /** Empty text says that the problem is over. */
  public synchronized void report(String problem) {
    if (!problem.isEmpty() && !problem.equals(last)) {
      log.accept(problem);
    }
    last = problem;
  }
}
