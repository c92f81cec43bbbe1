package dev.mainstay.operator.agent.node;

/** What the agents of an endpoint and of a pool both work with. */
public interface AgentContext {
  HostSystem node();

  RunFolder files();

  Time time();

  void log(String line);
}
