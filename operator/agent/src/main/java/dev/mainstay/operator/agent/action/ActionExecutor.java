package dev.mainstay.operator.agent.action;

import dev.mainstay.operator.agent.kernel.AddressOptions;
import dev.mainstay.operator.agent.node.AgentContext;
import dev.mainstay.operator.agent.node.InterfaceAddress;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.io.IOException;
import java.util.List;

/** Carries out what the rules decide. */
public record ActionExecutor(AgentContext machine) {
  private static final int ANNOUNCEMENTS = 3;
  private static final int PAUSE_MILLIS = 20;

  /** A failure is logged, and the rule decides again in the next round. */
  public void carryOut(List<Action> actions) {
    actions.forEach(this::carryOut);
  }

  private void carryOut(Action action) {
    switch (action) {
      case Action.Lend(IpAddress address, int seconds) ->
          add("lo", address.hostPrefix(), AddressOptions.lasting(seconds));
      case Action.Add add -> add(add.nic(), add.prefix(), add.options());
      case Action.Announce(IpAddress address, String nic) -> {
        try {
          announce(address, nic);
        } catch (IOException e) {
          machine.log("%s cannot be announced on %s: %s".formatted(address, nic, e.getMessage()));
        }
      }
      case Action.Return(IpAddress address) -> {
        try {
          machine.node().removeAddress(InterfaceAddress.host("lo", address));
        } catch (IOException e) {
          // Its lifetime has ended.
        }
      }
      case Action.ForgetNeighbour(Vip vip) -> {
        try {
          machine.node().forgetNeighbour(vip.nic(), vip.address());
        } catch (IOException e) {
          // The entry expires by itself.
        }
      }
      case Action.Settle(Vip vip) -> {
        if (add(vip.nic(), vip.address().hostPrefix(), AddressOptions.PLAIN)) {
          remove(InterfaceAddress.host("lo", vip.address()));
        }
      }
      case Action.Renew(String file) ->
          machine.node().run("mainstay-renew", machine.files().folder().resolve(file).toString());
      case Action.Remove remove -> remove(remove.selection(), remove.reason());
      case Action.Signal signal -> machine.node().signal(signal.pid(), signal.name());
      case Action.ClearAnswer() -> clearAnswer();
      case Action.TolerateSilence(boolean tolerated) -> tolerateSilence(tolerated);
      case Action.Log(String message) -> machine.log(message);
    }
  }

  private boolean add(String nic, IpPrefix prefix, AddressOptions options) {
    try {
      machine.node().addAddress(nic, prefix, options);
      return true;
    } catch (IOException e) {
      machine.log("cannot add %s to %s: %s".formatted(prefix, nic, e.getMessage()));
      return false;
    }
  }

  private void announce(IpAddress address, String nic) throws IOException {
    for (int i = 0; i < ANNOUNCEMENTS && !machine.files().isMuted(address, machine.time()); i++) {
      if (i > 0) {
        machine.time().sleep(PAUSE_MILLIS);
      }
      machine.node().advertise(nic, address);
    }
  }

  private void remove(AddressSelection selection, String reason) {
    for (InterfaceAddress held : machine.node().interfaceAddresses()) {
      if (selection.includes(held)) {
        machine.log("removing %s from %s: %s".formatted(held.text(), held.nic(), reason));
        remove(held);
      }
    }
  }

  private void remove(InterfaceAddress held) {
    try {
      machine.node().removeAddress(held);
    } catch (IOException e) {
      machine.log(
          "cannot remove %s from %s: %s".formatted(held.text(), held.nic(), e.getMessage()));
    }
  }

  private void tolerateSilence(boolean tolerated) {
    try {
      machine.files().lastResort(tolerated);
    } catch (IOException e) {
      machine.log("cannot update the file last-resort for keepalived's check: " + e.getMessage());
    }
  }

  private void clearAnswer() {
    try {
      machine.files().clearAnswer();
    } catch (IOException e) {
      machine.log("cannot clear keepalived's data dump: " + e.getMessage());
    }
  }
}
