package dev.mainstay.operator.agent.action;

import dev.mainstay.operator.agent.node.InterfaceAddress;
import dev.mainstay.operator.agent.node.Machine;
import dev.mainstay.operator.agent.node.Node;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Carries out what the rules decide. */
public final class ActionExecutor {
  private static final int ANNOUNCEMENTS = 3;
  private static final int PAUSE_MILLIS = 20;

  private final Node node;
  private final RunFolder files;
  private final Time time;
  private final Consumer<String> log;

  public ActionExecutor(Machine machine) {
    this.node = machine.node();
    this.files = machine.files();
    this.time = machine.time();
    this.log = machine.log();
  }

  /** A failure is logged, and the rule decides again in the next round. */
  public void carryOut(List<Action> actions) {
    actions.forEach(this::carryOut);
  }

  private void carryOut(Action action) {
    switch (action) {
      case Action.Lend lend -> lend(lend);
      case Action.Add add -> ip("replace", add.prefix().toString(), add.nic(), add.options());
      case Action.Announce announce -> announce(announce);
      case Action.Return back -> node.run("ip", "addr", "del", host(back.address()), "dev", "lo");
      case Action.Settle(Vip vip) -> {
        if (ip("add", host(vip.address()), vip.nic(), List.of())) {
          ip("del", host(vip.address()), "lo", List.of());
        }
      }
      case Action.Remove remove -> remove(remove.selection(), remove.reason());
      case Action.Signal signal -> node.signal(signal.pid(), signal.name());
      case Action.ClearAnswer() -> clearAnswer();
      case Action.Log(String message) -> log.accept(message);
    }
  }

  private void lend(Action.Lend lend) {
    String seconds = Integer.toString(lend.seconds());
    ip(
        "replace",
        host(lend.address()),
        "lo",
        List.of("valid_lft", seconds, "preferred_lft", seconds));
  }

  /** arping can wait only for whole seconds between two packets, so we call it several times. */
  private void announce(Action.Announce announce) {
    for (int i = 0; i < ANNOUNCEMENTS; i++) {
      if (i > 0) {
        time.sleep(PAUSE_MILLIS);
      }
      node.run(
          "arping", "-U", "-q", "-c", "1", "-I", announce.nic(), announce.address().toString());
    }
  }

  private void remove(AddressSelection selection, String reason) {
    for (InterfaceAddress held :
        InterfaceAddress.parse(node.run("ip", "-o", "addr", "show").text())) {
      if (selection.includes(held)) {
        log.accept("removing %s from %s: %s".formatted(held.text(), held.nic(), reason));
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
    Node.Output output = node.run(command, "");
    if (!output.ok()) {
      log.accept(String.join(" ", command) + ": " + output.text().strip());
    }
    return output.ok();
  }

  private void clearAnswer() {
    try {
      files.clearAnswer();
    } catch (IOException e) {
      log.accept("keepalived's answer cannot be emptied: " + e.getMessage());
    }
  }
}
