package dev.mainstay.operator.agent.backends;

/** What the load balancers do with one API server, and why. */
record Verdict(Treatment treatment, Cause cause) {
  static final Verdict USE = new Verdict(Treatment.USE, Cause.NONE);

  enum Treatment {
    USE,
    /** It gets no new connections, and keeps those that it has. */
    AVOID,
    /** It gets no new connections, and loses those that it has. */
    CLOSE
  }

  enum Cause {
    NONE,
    FOREIGN,
    DRAINED,
    LOSSY,
    SILENT,
    NO_MEMBER,
    FAILING
  }

  static Verdict closeIf(boolean proven, Cause cause) {
    return new Verdict(proven ? Treatment.CLOSE : Treatment.AVOID, cause);
  }

  boolean closes() {
    return treatment == Treatment.CLOSE;
  }
}
