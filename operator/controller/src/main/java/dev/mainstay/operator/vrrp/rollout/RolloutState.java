package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The wanted and the observed state. The roll-out uses no other input.
 *
 * @param subject kind and name of the resource, for messages
 * @param wantedTemplates template hash of each DaemonSet; LB entries are absent while the plan may
 *     not be served yet
 * @param templates template hash of each DaemonSet that exists
 * @param damaged DaemonSets that somebody changed, whose configuration is gone, or that do not know
 *     yet which nodes keep their pods
 * @param refusals by component, why the API server refuses to create its pods
 * @param pods pods of all three DaemonSets, being deleted or not
 * @param nodes selected nodes by name
 * @param holders nodes that hold an address of this endpoint now; they are changed last. This and
 *     the next three leave out the addresses whose network has failed
 * @param soleHolders nodes that have an address which no other node has
 * @param doubt why it is uncertain who holds an address; empty when it is not
 * @param contested by virtual IP that several nodes have, these nodes; {@code doubt} describes the
 *     same for people
 * @param owned by virtual IP that no keepalived holds, the nodes whose kernel still has it; the
 *     node that answers there comes first
 * @param managed explains that another program has a virtual IP, so that no keepalived may start;
 *     otherwise empty
 * @param wantedConfigs what the nodes should run
 * @param nodeConfigs what the ConfigMap has now
 * @param holding components whose pods have the virtual IPs, with the nodes on which they run
 */
public record RolloutState(
    String subject,
    Map<Component, String> wantedTemplates,
    Map<Component, String> templates,
    Set<Component> damaged,
    Map<Component, String> refusals,
    List<Pod> pods,
    Map<String, Node> nodes,
    Set<String> holders,
    Set<String> soleHolders,
    String doubt,
    Map<IpAddress, Set<String>> contested,
    Map<IpAddress, List<String>> owned,
    String managed,
    NodeConfigs wantedConfigs,
    NodeConfigs nodeConfigs,
    Map<Component, Set<String>> holding) {
  public RolloutState {
    wantedTemplates = Map.copyOf(wantedTemplates);
    templates = Map.copyOf(templates);
    damaged = Set.copyOf(damaged);
    refusals = Map.copyOf(refusals);
    pods = List.copyOf(pods);
    nodes = Map.copyOf(nodes);
    holders = Set.copyOf(holders);
    soleHolders = Set.copyOf(soleHolders);
    contested = Map.copyOf(contested);
    owned = Map.copyOf(owned);
    holding = Map.copyOf(holding);
  }

  /**
   * One pod.
   *
   * @param ready as the kubelet says
   * @param proven ready for long enough, and the node reports that this process runs the
   *     configuration of its template and works
   * @param trouble why it does not start or is not proven, or empty
   */
  public record Pod(
      Component component,
      String node,
      String name,
      String template,
      boolean ready,
      boolean proven,
      boolean deleting,
      String trouble) {}

  /**
   * A selected node.
   *
   * @param up the Node is Ready; the roll-out does not wait for nodes that are not Ready, because
   *     nothing can change there
   * @param able its report is fresh and says that it holds or could take over every address
   * @param configHash hash of the configuration that the node runs; empty if the node does not
   *     report
   * @param refused complaint of keepalived's own checker about the newest configuration, or empty
   * @param overdue components that have been out on this node for too long
   */
  public record Node(
      boolean up,
      boolean able,
      Optional<String> configHash,
      String refused,
      Set<Component> overdue) {
    public Node {
      overdue = Set.copyOf(overdue);
    }

    /** Whether the node reports. */
    boolean heard() {
      return configHash.isPresent();
    }

    /** Whether the node reports that it has a configuration. */
    boolean hasConfig() {
      return configHash.filter(h -> !h.isEmpty()).isPresent();
    }
  }

  RolloutState wanting(Map<String, String> configs) {
    return new RolloutState(
        subject,
        wantedTemplates,
        templates,
        damaged,
        refusals,
        pods,
        nodes,
        holders,
        soleHolders,
        doubt,
        contested,
        owned,
        managed,
        NodeConfigs.read(configs),
        nodeConfigs,
        holding);
  }

  /** The node's pod of a DaemonSet, unless it is being deleted. */
  public Optional<Pod> pod(Component component, String node) {
    return pods.stream()
        .filter(p -> p.component().equals(component) && p.node().equals(node) && !p.deleting())
        .findFirst();
  }

  /** Whether the pods of this component have the virtual IPs. */
  public boolean holds(Component component) {
    return holding.containsKey(component);
  }

  /** Whether the component has a pod on this node. */
  public boolean runsOn(String node, Component component) {
    return runsOn(node, component, holding);
  }

  public static boolean runsOn(
      String node, Component component, Map<Component, Set<String>> holding) {
    return !component.further() || holding.getOrDefault(component, Set.of()).contains(node);
  }

  /** The component whose pod has the virtual IPs on this node, or could have them. */
  public Component mover(String node) {
    return holding.keySet().stream()
        .filter(component -> runsOn(node, component))
        .sorted()
        .findFirst()
        .orElse(Component.VIP);
  }

  /** Components that only some providers have. */
  public List<Component> more() {
    return holding.keySet().stream().filter(Component::further).sorted().toList();
  }

  /** The nodes that are up and run this component, holders last. */
  public List<String> running(Component component) {
    return nodes.keySet().stream()
        .filter(node -> up(node) && runsOn(node, component))
        .sorted(holdersLast())
        .toList();
  }

  /** Sorts nodes by name, with the holders of addresses last. */
  Comparator<String> holdersLast() {
    return Comparator.<String, Boolean>comparing(holders::contains)
        .thenComparing(Comparator.naturalOrder());
  }

  public boolean ready(Component component, String node) {
    return pod(component, node).filter(Pod::ready).isPresent();
  }

  /** Whether the node's pod is ready and has the newest template. */
  public boolean isNewest(Component component, String node) {
    String newest = wantedTemplates.getOrDefault(component, "");
    return pod(component, node).filter(p -> p.ready() && p.template().equals(newest)).isPresent();
  }

  public boolean proven(Component component, String node) {
    return pod(component, node).filter(Pod::proven).isPresent();
  }

  public boolean up(String node) {
    Node seen = nodes.get(node);
    return seen != null && seen.up();
  }

  /** Whether another node also has a virtual IP of this node. */
  boolean contests(String node) {
    return contested.values().stream().anyMatch(nodes -> nodes.contains(node));
  }

  /** Whether the node runs VRRP, or has an address that another node has as well. */
  public boolean atWork(String node) {
    Node seen = nodes.get(node);
    return contests(node) || (seen != null && seen.hasConfig());
  }

  /** Whether the node reports that it runs exactly this configuration. */
  public boolean runs(String node, String text) {
    Node seen = nodes.get(node);
    return seen != null && seen.configHash().filter(ConfigHash.of(text)::equals).isPresent();
  }

  /** Whether the node's agent has no configuration, because it refuses the written one. */
  boolean refusesToStart(String node) {
    Node seen = nodes.get(node);
    return seen != null && seen.heard() && !seen.hasConfig() && !seen.refused().isEmpty();
  }

  boolean heard(String node) {
    Node seen = nodes.get(node);
    return seen != null && seen.heard();
  }

  /**
   * Whether the node could hold an address now. It needs keepalived and at least one working load
   * balancer.
   */
  public boolean participates(String node) {
    Node seen = nodes.get(node);
    return seen != null && seen.able() && canServe(node);
  }

  /** Whether the node has all that it needs to hold an address, apart from a configuration. */
  boolean canServe(String node) {
    return up(node)
        && ready(Component.VIP, node)
        && (ready(Component.LB_A, node) || ready(Component.LB_B, node));
  }
}
