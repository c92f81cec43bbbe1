package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.fault.Scenario.ETCD_STOP;
import static dev.mainstay.e2e.bench.fault.Scenario.NODE_KILL;
import static dev.mainstay.e2e.bench.fault.Scenario.OTHER_NODE_KILL;
import static dev.mainstay.e2e.bench.fault.Scenario.SWITCHOVER;
import static java.util.stream.Collectors.joining;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.ClientRow.Figures;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.List;
import java.util.stream.Stream;

/** Makes the table of real clients. Pure. */
public final class ClientsSection {
  static final String NAME = "clients";

  /** Every third run also ends etcd's leader, so seven runs leave five in which it lives. */
  public static final int RUNS = 7;

  /** The other clients take about as long as one of these. Each run prints all of them. */
  private static final List<Group> GROUPS =
      List.of(
          new Group(
              NODE_KILL,
              false,
              List.of(
                  ClientKind.HOST_WATCH,
                  ClientKind.SERVICE_WATCH,
                  ClientKind.KUBE_PROXY,
                  ClientKind.KUBELET)),
          new Group(NODE_KILL, true, List.of(ClientKind.HOST_WATCH, ClientKind.KUBE_PROXY)),
          new Group(
              OTHER_NODE_KILL, false, List.of(ClientKind.HOST_WATCH, ClientKind.SERVICE_WATCH)),
          new Group(SWITCHOVER, false, List.of(ClientKind.HOST_WATCH)),
          new Group(ETCD_STOP, false, List.of(ClientKind.WRITER, ClientKind.HOST_WATCH)));

  /** The rows of one fault. Only the first of them names it. */
  private record Group(Scenario scenario, boolean leaderDied, List<ClientKind> kinds) {
    String title() {
      return fault(scenario) + (leaderDied ? ", with etcd's leader" : "");
    }
  }

  private ClientsSection() {}

  public static Table table(FaultTable table) {
    String systems =
        MeasuredSystem.WITH_CLIENTS.stream().map(ClientsSection::name).collect(joining(" | "));
    Table times = Table.of(NAME, "fault | client | " + systems);
    for (Group group : GROUPS) {
      String title = group.title();
      for (ClientKind kind : group.kinds()) {
        var row = new ClientRow(group.scenario(), kind);
        List<String> cells =
            MeasuredSystem.WITH_CLIENTS.stream()
                .map(s -> row.figures(table, s, group.leaderDied()).map(Figures::text).orElse(""))
                .toList();
        if (!cells.stream().allMatch(String::isEmpty)) {
          times =
              times.withRow(Stream.concat(Stream.of(title, kind.text()), cells.stream()).toArray());
          title = "";
        }
      }
    }
    return times.measuredWith("bench-clients", table.machines());
  }

  static String name(MeasuredSystem system) {
    return switch (system) {
      case MAINSTAY_BALANCED -> "Mainstay";
      case KUBE_VIP_DEFAULT -> "kube-vip's manifest";
      case KUBEADM_DOCUMENT -> "kubeadm's documented files";
      default -> system.label();
    };
  }

  static String fault(Scenario scenario) {
    return switch (scenario) {
      case NODE_KILL -> "holder loses its power";
      case SWITCHOVER -> "planned switchover";
      case OTHER_NODE_KILL -> "another control-plane node loses its power";
      case ETCD_STOP -> "an etcd member stops";
      default -> scenario.label();
    };
  }
}
