package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.Assessment;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the choice of the next backup pod depends on, besides the resource.
 *
 * @param clusterId empty while it is not known
 * @param nodes all that should have the restore script
 * @param ready those of them on which a pod can start
 * @param cordoned nodes that may be drained soon
 * @param obstacle why no backup may be taken now; null if one may
 * @param voterMissing whether every remaining voter is needed for each write, or may be soon
 */
public record ClusterState(
    String clusterId,
    List<BackupOrder.Peer> members,
    List<String> nodes,
    List<String> ready,
    Set<String> cordoned,
    List<Source> sources,
    @Nullable String obstacle,
    boolean voterMissing) {

  /** Without a current observation of etcd. */
  public static final ClusterState UNKNOWN =
      new ClusterState(
          "", List.of(), List.of(), List.of(), Set.of(), List.of(), "etcd is not monitored", false);

  /** {@code all}: the Nodes of the cluster; asked only for an external etcd. */
  public static ClusterState of(
      EtcdTopologySpec spec, EtcdObservation seen, Supplier<List<Node>> all) {
    Assessment latest = seen.view().latest();
    Map<String, Boolean> nodes = new TreeMap<>();
    Set<String> cordoned = new HashSet<>(seen.view().cordons().nodes());
    if (spec.external() == null) {
      latest.nodes().forEach(node -> nodes.put(node.name(), node.ready()));
    } else {
      all.get().stream()
          .filter(n -> n.matches(Map.of()))
          .forEach(n -> nodes.put(n.name(), n.runsHostPods()));
      all.get().stream().filter(Node::cordoned).forEach(n -> cordoned.add(n.name()));
    }
    List<String> names = nodes.keySet().stream().limit(64).toList(); // the limit of the status
    long id = latest.membership().clusterId();
    return new ClusterState(
        id == 0 ? "" : Member.hex(id),
        latest.membership().members().stream()
            .filter(m -> m.started() && !m.peerUrls().isEmpty())
            .map(m -> new BackupOrder.Peer(m.name(), m.peerUrls().getFirst()))
            .toList(),
        names,
        names.stream().filter(name -> nodes.getOrDefault(name, false)).toList(),
        cordoned,
        Source.of(spec, seen),
        obstacle(latest),
        latest.participating() < latest.membership().voters());
  }

  private static @Nullable String obstacle(Assessment latest) {
    if (!latest.quorate()) {
      return "etcd's quorum is not confirmed";
    }
    if (latest.clusterIds().size() > 1 || latest.membership().differing()) {
      return "the members disagree on the cluster's membership";
    }
    // New backups would push out the last ones with good data.
    return latest.alarmed(Alarm.Kind.CORRUPT) ? "etcd reports corrupt data" : null;
  }
}
