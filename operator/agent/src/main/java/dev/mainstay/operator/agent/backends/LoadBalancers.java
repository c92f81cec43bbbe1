package dev.mainstay.operator.agent.backends;

import java.time.Duration;
import java.util.List;

/**
 * Both load balancers of this node. A command returns false if one of them may have missed it.
 * Tests have a fake.
 */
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
  boolean disable(Backend backend);

  /** The server gets new connections only as the last resort. Its health checks go on. */
  boolean drain(Backend backend);

  /** With BGP: sets whether kube-vip may announce the virtual IPs. */
  boolean allowRoutes(boolean allowed);

  /** Takes {@link #disable} and {@link #drain} back. */
  boolean enable(Backend backend);

  /** Ends all connections to the server. */
  boolean endConnections(Backend backend);
}
