package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.kube.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Which nodes run VRRP for a pool next. A node holds addresses only while all others know it as a
 * peer, because two nodes that ignore each other would both hold them. So a node joins in two
 * steps, first as a peer and then as a speaker, and it leaves in the opposite order.
 *
 * @param members nodes that get a seat where they have a place, by name
 * @param speakers those that may hold addresses
 * @param introduced whether all members that have a seat run the stored configuration
 */
record Membership(List<Node> members, List<String> speakers, boolean introduced) {
  static Membership next(PoolNodes nodes) {
    Pool pool = nodes.pool();
    Set<String> current = nodes.current();
    Set<String> seated = pool.members();
    // A node leaves only when a selected one can take over, unless it is down anyway.
    boolean relieved =
        nodes.selected().stream()
            .map(Node::name)
            .anyMatch(node -> pool.speakers().contains(node) && current.contains(node));
    List<Node> members = new ArrayList<>(nodes.selected());
    List<String> speakers = new ArrayList<>();
    for (Node node : nodes.leaving()) {
      boolean speaks = pool.speakers().contains(node.name());
      if (!nodes.isDown(node) && (speaks || !current.contains(node.name()))) {
        members.add(node);
        if (speaks && !relieved) {
          speakers.add(node.name());
        }
      }
    }
    boolean introduced =
        members.stream().map(Node::name).filter(seated::contains).allMatch(current::contains);
    for (Node node : nodes.selected()) {
      // After the loss of the ConfigMap, the nodes go on with the addresses that they have.
      boolean running =
          pool.config().isEmpty()
              && nodes.report(node).filter(report -> !report.addresses().isEmpty()).isPresent();
      if (pool.speakers().contains(node.name())
          || (introduced && seated.contains(node.name()))
          || running) {
        speakers.add(node.name());
      }
    }
    members.sort(Comparator.comparing(Node::name));
    return new Membership(members, speakers.stream().sorted().toList(), introduced);
  }
}
