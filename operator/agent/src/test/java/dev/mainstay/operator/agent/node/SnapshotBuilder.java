package dev.mainstay.operator.agent.node;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.testing.Addresses.prefixes;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.node.Keepalived.Task;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node on which everything works: cp-1 has the address 192.0.2.11 and a peer, keepalived runs,
 * and both load balancers answer.
 */
public final class SnapshotBuilder {
  private long millis;
  private AgentConfig active = keepalived().config();
  private boolean waiting;
  private final Map<IpAddress, VrrpState> states = new TreeMap<>();
  private Task parent = new Task(10, 'S');
  private Task vrrp = new Task(11, 'S');
  private boolean answered;
  private boolean room = true;
  private final List<Link> links =
      new ArrayList<>(
          List.of(
              new Link("lo", true, true, null, prefixes("127.0.0.1/8")),
              new Link("eth0", true, false, null, prefixes("192.0.2.11/24"))));
  private Map<String, LoadBalancer> loadBalancers = Map.of("a", loadBalancer(true, 3));

  public static SnapshotBuilder at(long millis) {
    var builder = new SnapshotBuilder();
    builder.millis = millis;
    return builder;
  }

  public static LoadBalancer loadBalancer(boolean healthy, int backends) {
    return new LoadBalancer(healthy, backends, "", null, Map.of(), List.of());
  }

  /** The actions without the lines for the log. */
  public static List<Action> changes(List<Action> actions) {
    return actions.stream().filter(action -> !(action instanceof Action.Log)).toList();
  }

  public SnapshotBuilder with(ConfigBuilder config) {
    active = config.config();
    return this;
  }

  public SnapshotBuilder unconfigured() {
    active = AgentConfig.NONE;
    return this;
  }

  public SnapshotBuilder waiting() {
    waiting = true;
    return this;
  }

  public SnapshotBuilder state(String state) {
    active
        .vips()
        .forEach(
            vip -> states.put(vip.address(), new VrrpState(state, "2026-01-01T00:00:00.000Z")));
    return this;
  }

  /** State letters of both processes; a dash for a process that does not exist. */
  public SnapshotBuilder processes(String letters) {
    parent = letters.charAt(0) == '-' ? Task.NONE : new Task(10, letters.charAt(0));
    vrrp = letters.charAt(1) == '-' ? Task.NONE : new Task(11, letters.charAt(1));
    return this;
  }

  public SnapshotBuilder answered() {
    answered = true;
    return this;
  }

  public SnapshotBuilder noRoom() {
    room = false;
    return this;
  }

  public SnapshotBuilder has(String nic, String cidr) {
    links.add(new Link(nic, true, nic.equals("lo"), null, prefixes(cidr)));
    return this;
  }

  public SnapshotBuilder loadBalancers(LoadBalancer... all) {
    loadBalancers = new TreeMap<>();
    for (LoadBalancer one : all) {
      loadBalancers.put("lb-" + loadBalancers.size(), one);
    }
    return this;
  }

  public NodeSnapshot observe() {
    return new NodeSnapshot(
        millis,
        active,
        waiting,
        states,
        new Keepalived(parent, vrrp, answered, room),
        links,
        loadBalancers);
  }
}
