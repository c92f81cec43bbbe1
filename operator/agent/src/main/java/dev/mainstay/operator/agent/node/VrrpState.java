package dev.mainstay.operator.agent.node;

/**
 * State of one VRRP instance, as keepalived reported it.
 *
 * @param name MASTER, BACKUP, FAULT or STOP; INIT before the first report
 * @param since when it changed, by this node's clock
 */
public record VrrpState(String name, String since) {
  public boolean holds() {
    return name.equals("MASTER");
  }

  public boolean waits() {
    return name.equals("BACKUP");
  }
}
