package dev.mainstay.operator.agent.action;

import dev.mainstay.operator.agent.node.AgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.InterfaceAddress;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.io.IOException;
import java.util.ArrayList;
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
      case Action.Lend lend -> lend(lend);
      case Action.Add add -> add("replace", add.prefix(), add.nic(), add.options());
      case Action.Announce(IpAddress address, String nic) -> {
        try {
          announce(address, nic);
        } catch (IOException e) {
          machine.log("%s cannot be announced on %s: %s".formatted(address, nic, e.getMessage()));
        }
      }
      case Action.Return back ->
          machine.node().run("ip", "addr", "del", host(back.address()), "dev", "lo");
      case Action.ForgetNeighbour(Vip vip) ->
          machine
              .node()
              .run("ip", "neigh", "flush", "to", vip.address().toString(), "dev", vip.nic());
      case Action.Settle(Vip vip) -> {
        if (add("add", vip.address().hostPrefix(), vip.nic(), List.of())) {
          ip("del", host(vip.address()), "lo", List.of());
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

  private void lend(Action.Lend lend) {
    String seconds = Integer.toString(lend.seconds());
    add("replace", lend.address().hostPrefix(), "lo", List.of("valid_lft", seconds));
  }

  /**
   * The address works at once. It is deprecated, so Flannel does not choose it as the node's
   * address, nor the kernel as an IPv6 source.
   */
  private boolean add(String verb, IpPrefix prefix, String nic, List<String> options) {
    List<String> all = new ArrayList<>(options);
    if (prefix.address().family() == Family.IPV6) {
      all.add("nodad");
    }
    all.addAll(List.of("preferred_lft", "0"));
    return ip(verb, prefix.toString(), nic, all);
  }

  /** arping can wait only for whole seconds between two packets, so we call it several times. */
  private void announce(IpAddress address, String nic) throws IOException {
    for (int i = 0; i < ANNOUNCEMENTS && !machine.files().isMuted(address, machine.time()); i++) {
      if (i > 0) {
        machine.time().sleep(PAUSE_MILLIS);
      }
      switch (address.family()) {
        case IPV4 ->
            machine.node().run("arping", "-U", "-q", "-c", "1", "-I", nic, address.toString());
        case IPV6 -> machine.node().advertise(nic, address);
      }
    }
  }

  private void remove(AddressSelection selection, String reason) {
    for (InterfaceAddress held :
        InterfaceAddress.parse(machine.node().run("ip", "-o", "addr", "show").text())) {
      if (selection.includes(held)) {
        machine.log("removing %s from %s: %s".formatted(held.text(), held.nic(), reason));
        ip("del", held.text(), held.nic(), List.of());
      }
    }
  }

  private static String host(IpAddress address) {
    return address.hostPrefix().toString();
  }

  private boolean ip(String verb, String address, String nic, List<String> options) {
    List<String> command = new ArrayList<>(List.of("ip", "addr", verb, address, "dev", nic));
    command.addAll(options);
    HostSystem.Output output = machine.node().run(command, "");
    if (!output.ok()) {
      machine.log(String.join(" ", command) + ": " + output.text().strip());
    }
    return output.ok();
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
