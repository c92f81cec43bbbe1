package dev.mainstay.e2e.chaos;

import java.util.List;

/** Describes a fault. Nodes are given by name, because their machines may be replaced. */
sealed interface Fault {

  /** Needs no API. Its commands need a machine that no other fault has stopped. */
  sealed interface OnMachine extends Fault {
    String node();
  }

  record PowerLoss(String node) implements OnMachine {}

  record Freeze(String node) implements OnMachine {}

  record OneWayCut(String node, String to) implements OnMachine {}

  record PacketLoss(String node, int percent) implements OnMachine {}

  record Kill(String node, Program program) implements OnMachine {}

  /** No frame passes from or to any control-plane node, while the links stay up. */
  record SwitchOutage() implements Fault {}

  record Draining(String node) implements Fault {}

  /**
   * Ends with a new machine.
   *
   * @param alive whether the old machine and its member keep running until then
   */
  record DeletedNode(String node, boolean alive) implements Fault {}

  /** Sets a field to a JSON value. The end removes the field. */
  record Edit(String resource, List<String> field, String value) implements Fault {
    String patch(String json) {
      return field.reversed().stream()
          .reduce(json, (inner, name) -> "{\"" + name + "\":" + inner + "}");
    }
  }

  /** A program that the node starts again by itself. */
  enum Program {
    OPERATOR("^/opt/java/.*runtime.Main$", true),
    AGENTS("^/opt/java/.*AgentMain$", true),
    KEEPALIVED("^keepalived", true),
    HAPROXY("^haproxy", true),
    API_SERVER("^kube-apiserver", false),
    ETCD("^etcd ", false),
    KUBELET("^kubelet ", false);

    final String commandLine;
    final boolean ofMainstay;

    Program(String commandLine, boolean ofMainstay) {
      this.commandLine = commandLine;
      this.ofMainstay = ofMainstay;
    }
  }
}
