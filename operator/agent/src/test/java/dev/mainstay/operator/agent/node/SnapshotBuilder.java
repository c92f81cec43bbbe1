package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.agent.node.Keepalived.Task;
import dev.mainstay.operator.agent.rules.KeepalivedText;
import dev.mainstay.operator.agent.rules.Vip;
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
  public static final String ADDRESS = "192.0.2.100";
  public static final Vip VIP = new Vip(ADDRESS + "/32", "eth0");

  public static final String TEXT =
      """
      # mainstay endpoint=main node=cp-1 generation=7
      # mainstay takeover seconds=0.6
      # mainstay instance address=192.0.2.100/32 interface=eth0
      vrrp_instance 192.0.2.100 {
          interface eth0
          virtual_router_id 51
          priority 254
          advert_int 0.10
          unicast_src_ip 192.0.2.11
          unicast_peer {
              192.0.2.12 min_ttl 255
          }
      }
      """;

  private long millis;
  private String text = TEXT;
  private boolean waiting;
  private final Map<String, VrrpState> states = new TreeMap<>();
  private Task parent = new Task(10, 'S');
  private Task vrrp = new Task(11, 'S');
  private boolean answered;
  private boolean room = true;
  private final List<Link> links =
      new ArrayList<>(
          List.of(
              new Link("lo", true, true, null, List.of("127.0.0.1/8")),
              new Link("eth0", true, false, null, List.of("192.0.2.11/24"))));
  private Map<String, LoadBalancer> loadBalancers = Map.of("a", loadBalancer(true, 3));

  public static SnapshotBuilder at(long millis) {
    var builder = new SnapshotBuilder();
    builder.millis = millis;
    return builder;
  }

  public static LoadBalancer loadBalancer(boolean healthy, int backends) {
    return new LoadBalancer(healthy, backends, "", null, Map.of(), List.of());
  }

  public SnapshotBuilder text(String lines) {
    text = lines;
    return this;
  }

  /** Adds a line behind the first one. */
  public SnapshotBuilder line(String line) {
    text = text.replaceFirst("\n", "\n" + line + "\n");
    return this;
  }

  public SnapshotBuilder waiting() {
    waiting = true;
    return this;
  }

  public SnapshotBuilder state(String state) {
    states.put(ADDRESS, new VrrpState(state, "2026-01-01T00:00:00.000Z"));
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
    links.add(new Link(nic, true, nic.equals("lo"), null, List.of(cidr)));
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
        KeepalivedText.parse(text),
        waiting,
        states,
        new Keepalived(parent, vrrp, answered, room),
        links,
        loadBalancers);
  }
}
