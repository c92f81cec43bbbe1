package dev.mainstay.operator.agent.pool.runtime;

import dev.mainstay.operator.agent.pool.PoolProcess;
import dev.mainstay.operator.agent.runtime.Workers;
import java.io.IOException;
import java.nio.file.Path;

/** Starts the agent of a pool. */
public final class PoolAgentMain {
  private PoolAgentMain() {}

  /** The environment is that of the DaemonSet. */
  public static void main(String[] args) throws IOException {
    Workers.restartForIpv6();
    new PoolProcess(System.getenv(), Path.of("/")).run();
  }
}
