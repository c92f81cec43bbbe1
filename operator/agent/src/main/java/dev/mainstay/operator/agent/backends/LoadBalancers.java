package dev.mainstay.operator.agent.backends;

import java.time.Duration;
import java.util.List;

/** Both load balancers of this node. Tests have a fake. */
public interface LoadBalancers {
  /** HAProxy ends a check sooner, after spec.healthCheck.timeoutMillis. */
  Duration LONGEST_CHECK = Duration.ofSeconds(40);

  /** The API servers in their configuration; empty if neither says so. */
  List<Backend> backends();

  /** Makes a health check now. Returns the HTTP answer with its head; empty text without one. */
  String check(Backend backend, Duration timeout);

  /** New connections go to other servers, until the server passes its health checks. */
  void markDown(Backend backend);

  /** Takes {@link #markDown} back. */
  void markUp(Backend backend);

  /** No new connection goes to the server, whatever its health, not even as the last resort. */
  void disable(Backend backend);

  /**
   * Ends all connections to the server, and gives it new ones only as the last resort. Its health
   * checks go on. Returns false if a load balancer may have missed it.
   */
  boolean drain(Backend backend);

  /**
   * With BGP: sets whether kube-vip may announce the virtual IPs. Returns false if a load balancer
   * may have missed it.
   */
  boolean allowRoutes(boolean allowed);

  /**
   * Takes {@link #disable} and {@link #drain} back. Returns false if a load balancer may have
   * missed it.
   */
  boolean enable(Backend backend);

  /** Ends all connections to the server. */
  void endConnections(Backend backend);
}
