package dev.mainstay.operator.agent.backends;

import java.util.Set;

/**
 * All that the watches know about one API server.
 *
 * @param failedWithoutMember when it last failed two quick checks while its etcd member refused
 *     connections
 * @param closed whether its connections were closed for a fault, and it has got none since
 */
record ServerEvidence(
    Backend server,
    Health health,
    Set<Mark> marks,
    NodeProbes node,
    CheckResult check,
    long failedWithoutMember,
    boolean closed) {
  /** A time long ago. A difference from it does not overflow. */
  static final long NEVER = Long.MIN_VALUE / 2;

  /** What the load balancers say. It can be 11 s old. */
  enum Health {
    UP,
    DOWN,
    /** Neither load balancer has answered. */
    UNKNOWN
  }

  /** What others say about the server. */
  enum Mark {
    /** It runs on this node. */
    LOCAL,
    /** It has the data of another etcd cluster, or this node has. */
    FOREIGN,
    /** Its node has the drain guard's permit. */
    DRAINED,
    /** A majority of the agents finds that its node loses packets. */
    LOSSY,
    /** Clients would refuse its certificate, and accept those of a majority. */
    BAD_CERTIFICATE,
    /** The etcd member on its node is a follower, and the only one with a slow disk. */
    SLOW_DISK,
    /** The etcd member on its node refuses connections. */
    MEMBER_REFUSES
  }

  boolean is(Mark mark) {
    return marks.contains(mark);
  }

  /** Whether clients should leave it although it may pass its checks. */
  boolean isUnwanted() {
    return is(Mark.DRAINED) || is(Mark.LOSSY);
  }

  /** Whether new connections can go there. */
  boolean works(long now) {
    boolean up = health == Health.UP || (health == Health.UNKNOWN && check.isGood(now));
    return up && !is(Mark.FOREIGN) && !is(Mark.BAD_CERTIFICATE) && !node.isSilent(now);
  }
}
