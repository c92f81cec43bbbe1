package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.keepalived.NodeTexts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlanner;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.VacantAddresses;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Machines with keepalived's rules for peers, under the real planner and rollout. One call of
 * {@link #second} is one second, with one reconcile.
 */
final class SimulatedMachines {
  static final IpAddress VIP = ip("192.0.2.100");

  final Map<String, Host> machines = new TreeMap<>();
  final Map<String, String> written = new TreeMap<>();
  final List<RolloutStep> steps = new ArrayList<>();
  String wantedTemplate = "v1";

  private final Map<Component, String> templates = new TreeMap<>();
  private final Map<String, NodeConfig> parsed = new HashMap<>();
  private final Random random;
  private Allocation allocation = new Allocation(0, Map.of());
  private int addresses = 10;
  private int vacantSeconds;

  /** A machine whose Node exists. */
  final class Host {
    final String name = "cp-" + addresses;
    final Map<Component, String> pods = new TreeMap<>();
    IpAddress address = newAddress();
    String nic = "eth0";
    boolean powered = true;
    boolean kubelet = true;
    boolean selected = true;
    boolean holds;
    String running = "";

    boolean up() {
      return powered && kubelet;
    }

    /** Its instance, unless that is in the state FAULT. */
    Optional<Vrrp> instance() {
      NodeConfig config = parsed.computeIfAbsent(running, NodeConfig::read);
      return config
          .vrrp(VIP)
          .filter(own -> powered && own.nic().equals(nic) && own.source().equals(address))
          .filter(_ -> holders().stream().noneMatch(h -> config.unaware(VIP).contains(h.address)));
    }

    boolean hears(Host other) {
      return knows(other) && other.knows(this);
    }

    private boolean knows(Host other) {
      return instance().filter(own -> own.peers().contains(other.address)).isPresent();
    }

    int priority() {
      return instance().map(Vrrp::priority).orElse(0);
    }
  }

  SimulatedMachines(Random random, int count) {
    this.random = random;
    IntStream.range(0, count).forEach(_ -> join());
    seconds(20);
    steps.clear();
  }

  IpAddress newAddress() {
    return ip("192.0.2." + addresses++);
  }

  Host join() {
    var machine = new Host();
    machines.put(machine.name, machine);
    return machine;
  }

  List<Host> holders() {
    return machines.values().stream().filter(machine -> machine.holds).toList();
  }

  void seconds(int count) {
    IntStream.range(0, count).forEach(_ -> second());
  }

  void second() {
    for (Host machine : machines.values()) {
      if (machine.up() && random.nextInt(4) > 0) {
        machine.running = written.getOrDefault(machine.name, "");
        templates.forEach(machine.pods::putIfAbsent);
      }
    }
    elect();
    vacantSeconds = holders().isEmpty() ? vacantSeconds + 1 : 0;
    if (machines.values().stream().anyMatch(Host::up)) {
      reconcile();
    }
  }

  private void elect() {
    holders().forEach(holder -> holder.holds = holder.instance().isPresent());
    List<Host> ranked =
        machines.values().stream().sorted(Comparator.comparingInt(m -> -m.priority())).toList();
    for (Host machine : ranked) {
      machine.holds =
          machine.instance().isPresent()
              && holders().stream()
                  .filter(machine::hears)
                  .noneMatch(other -> !machine.holds || other.priority() > machine.priority());
    }
  }

  private void reconcile() {
    EndpointPlan plan = plan();
    RolloutState state = state(plan);
    RolloutStep step =
        VacantAddresses.taken(state, VacantAddresses.in(reports()))
            .orElseGet(() -> Rollout.next(state));
    boolean leaverNotReady = machines.values().stream().anyMatch(one -> !one.selected && !one.up());
    if (leaverNotReady && !(step instanceof VacantAddresses.Take)) {
      return;
    }
    steps.add(step);
    allocation = step.isPassive() ? allocation : plan.allocation();
    switch (step) {
      case VacantAddresses.Take take -> written.putAll(take.texts());
      case RolloutStep.RestoreConfigs all -> written.putAll(all.texts());
      case RolloutStep.WriteConfig one -> written.put(one.node(), one.text());
      case RolloutStep.RemoveConfig one -> written.remove(one.node());
      case RolloutStep.Apply apply -> templates.put(apply.component(), wantedTemplate);
      case RolloutStep.ReplacePod pod -> machines.get(pod.node()).pods.remove(pod.component());
      case RolloutStep.HandOver from -> handOver(machines.get(from.node()), state);
      default -> assertThat(step.isPassive()).as("%s", step).isTrue();
    }
  }

  private void handOver(Host from, RolloutState state) {
    machines.values().stream()
        .filter(to -> to.hears(from) && state.participates(to.name))
        .findFirst()
        .ifPresent(
            to -> {
              to.holds = true;
              from.holds = false;
            });
  }

  private EndpointPlan plan() {
    List<NodeFacts> facts =
        machines.values().stream()
            .filter(one -> one.selected)
            .map(SimulatedMachines::facts)
            .toList();
    Set<String> gone = new TreeSet<>();
    allocation.instances().values().forEach(instance -> gone.addAll(instance.seats().keySet()));
    facts.forEach(node -> gone.remove(node.name()));
    return EndpointPlanner.plan("main", Specs.with(""), facts, 6443, allocation, gone, Set.of());
  }

  private static NodeFacts facts(Host machine) {
    var nic = new NodeFacts.Nic(machine.nic, List.of(new IpPrefix(machine.address, 24)), List.of());
    var agent = new NodeFacts.AgentFacts(List.of(nic), List.of());
    return new NodeFacts(
        machine.name,
        List.of(machine.address),
        false,
        Optional.of(agent).filter(_ -> machine.up()));
  }

  private Map<String, NodeReport> reports() {
    var twins = Map.of("a", new NodeReport.LoadBalancer(true, 1, "", true, Map.of(), List.of()));
    Map<String, NodeReport> reports = new TreeMap<>();
    for (Host machine : machines.values()) {
      boolean takesPart = machine.instance().isPresent();
      var vrrp =
          new NodeReport.Vrrp(VIP, machine.nic, takesPart ? "BACKUP" : "FAULT", "", machine.holds);
      if (machine.up()) {
        reports.put(
            machine.name,
            new NodeReport(machine.name, List.of(vrrp), null, twins, null, null, true, null)
                .withVacant(takesPart ? Map.of() : Map.of(VIP, vacantSeconds > 10)));
      }
    }
    return reports;
  }

  private RolloutState state(EndpointPlan plan) {
    Map<String, Node> nodes = new TreeMap<>();
    Map<String, String> running = new TreeMap<>();
    List<Pod> pods = new ArrayList<>();
    for (Host machine : machines.values()) {
      String hash = machine.running.isEmpty() ? "" : ConfigHash.of(machine.running);
      Optional<String> reported = Optional.of(hash).filter(_ -> machine.up());
      reported.ifPresent(_ -> running.put(machine.name, hash));
      nodes.put(
          machine.name,
          new Node(machine.up(), machine.instance().isPresent(), reported, "", Set.of()));
      machine.pods.forEach(
          (component, template) -> {
            boolean works = !template.equals("broken");
            pods.add(new Pod(component, machine.name, "pod", template, works, works, false, ""));
          });
    }
    Map<String, String> wanted = NodeTexts.of(plan, 1, NodeConfigs.read(written), true);
    wanted.replaceAll(
        (node, text) ->
            VacantAddresses.stillYielding(node, text, NodeConfigs.read(written), running));
    Set<String> holders = holders().stream().map(holder -> holder.name).collect(Collectors.toSet());
    return new RolloutState(
        "ControlPlaneEndpoint main",
        Component.COMMON.stream().collect(Collectors.toMap(c -> c, _ -> wantedTemplate)),
        templates,
        Set.of(),
        Map.of(),
        pods,
        nodes,
        holders,
        holders.size() == 1 ? holders : Set.of(),
        holders.size() == 1 ? "" : "doubt",
        holders.size() > 1 ? Map.of(VIP, holders) : Map.of(),
        Map.of(),
        "",
        NodeConfigs.read(wanted),
        NodeConfigs.read(written),
        Map.of(Component.VIP, wanted.keySet()));
  }
}
