package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.Host;
import dev.mainstay.operator.agent.node.Node;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import java.util.function.Consumer;

/**
 * What all parts of a pool's agent share.
 *
 * @param name of the node
 * @param log takes one line
 */
record PoolHost(
    String name, PoolSlot slot, Node node, RunFolder files, Time time, Consumer<String> log)
    implements Host {
  @Override
  public void log(String line) {
    log.accept(line);
  }
}
