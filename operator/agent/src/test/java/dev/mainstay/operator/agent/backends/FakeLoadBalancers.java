package dev.mainstay.operator.agent.backends;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Keeps what the agent has set, apart from health. */
public class FakeLoadBalancers implements LoadBalancers {
  final Set<String> disabled = new TreeSet<>();
  final Set<String> ended = new TreeSet<>();
  final Set<String> drained = new TreeSet<>();
  String answer = "HTTP/1.1 200 OK\r\n\r\nok";
  boolean routes = true;
  boolean frozen;
  int enableCommands;

  @Override
  public List<Backend> backends() {
    return Backend.parse("cp-1 192.0.2.11 6443\ncp-2 192.0.2.12 6443\ncp-3 192.0.2.13 6443\n");
  }

  @Override
  public boolean disable(Backend backend) {
    disabled.add(backend.name());
    drained.remove(backend.name());
    return true;
  }

  @Override
  public boolean enable(Backend backend) {
    enableCommands++;
    if (!frozen) {
      disabled.remove(backend.name());
      drained.remove(backend.name());
    }
    return !frozen;
  }

  @Override
  public boolean drain(Backend backend) {
    if (!frozen) {
      disabled.remove(backend.name());
      drained.add(backend.name());
    }
    return !frozen;
  }

  @Override
  public boolean allowRoutes(boolean allowed) {
    routes = allowed;
    return true;
  }

  @Override
  public boolean endConnections(Backend backend) {
    if (!frozen) {
      ended.add(backend.name());
    }
    return !frozen;
  }

  @Override
  public String check(Backend backend, Duration timeout) {
    return answer;
  }

  @Override
  public void markDown(Backend backend) {
    throw new AssertionError("the next health check would undo this");
  }

  @Override
  public void markUp(Backend backend) {
    throw new AssertionError("health checks decide this");
  }
}
