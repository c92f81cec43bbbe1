package dev.mainstay.operator.agent.node;

/** The dependencies that the agents of an endpoint and of a pool have in common. */
public interface AgentContext {
  HostSystem node();

  RunFolder files();

  Time time();

  void log(String line);
}
