package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.facts.NodeRemovalCheck;
import dev.mainstay.operator.endpoint.facts.NodeRemovalCheck.Answer;
import dev.mainstay.operator.endpoint.facts.Stopwatch;
import dev.mainstay.operator.endpoint.observe.AddressProbe;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Allocation;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the API server about participants that the list of nodes lacks, because a cache may be
 * stale. A node counts as gone only after the API server has said so twice.
 */
public final class Departures {
  private static final Duration BETWEEN_READS = Duration.ofSeconds(1);

  private static final int KUBELET_PORT = 10250;

  private final Nodes cluster;
  private final Predicate<IpAddress> silent;

  public Departures(Nodes cluster) {
    this(cluster, address -> new AddressProbe().isSilent(address, KUBELET_PORT));
  }

  Departures(Nodes cluster, Predicate<IpAddress> silent) {
    this.cluster = cluster;
    this.silent = silent;
  }

  NodeRemovalCheck of(
      String endpoint,
      Allocation previous,
      Map<String, Node> nodes,
      Map<String, String> labels,
      Stopwatch<String> leaving) {
    Set<String> participants =
        previous.instances().values().stream()
            .flatMap(i -> i.seats().keySet().stream())
            .collect(Collectors.toSet());
    Map<String, Answer> missing = new TreeMap<>();
    participants.stream()
        .filter(node -> !nodes.containsKey(node))
        .forEach(node -> missing.put(node, ask(node, labels)));
    Set<String> left = NodeRemovalCheck.leaving(missing);
    leaving.retain(left);
    Set<String> before =
        left.stream()
            .filter(node -> leaving.time(node, true).compareTo(BETWEEN_READS) >= 0)
            .collect(Collectors.toSet());
    return NodeRemovalCheck.of(endpoint, participants, missing, before);
  }

  /**
   * The pods of a deleted Node stay in the API for about a minute, and no node joins while a former
   * peer's keepalived may run. On a machine that answers nothing, it does not.
   *
   * @param dead uids of the pods that were left out before, so that each machine is asked once
   */
  List<Pod> withoutPodsOfDeadNodes(List<Pod> pods, Set<String> dead) {
    // A kubelet that returns registers its Node again, and keeps the pods.
    dead.retainAll(
        pods.stream()
            .filter(pod -> !cluster.has(String.valueOf(pod.getSpec().getNodeName())))
            .map(Departures::uid)
            .toList());
    pods.stream()
        .filter(pod -> pod.getSpec().getNodeName() != null && !dead.contains(uid(pod)))
        .collect(Collectors.groupingBy(pod -> pod.getSpec().getNodeName()))
        .forEach(
            (node, own) -> {
              if (!cluster.has(node) && cluster.ask(node).isEmpty() && isSilent(own)) {
                own.forEach(pod -> dead.add(uid(pod)));
              }
            });
    return pods.stream().filter(pod -> !dead.contains(uid(pod))).toList();
  }

  private boolean isSilent(List<Pod> ofOneNode) {
    return ofOneNode.stream()
        .flatMap(pod -> Stream.ofNullable(pod.getStatus()))
        .flatMap(status -> Stream.ofNullable(status.getHostIP()))
        .flatMap(address -> IpAddress.parse(address).stream())
        .findFirst()
        .filter(silent)
        .isPresent();
  }

  private static String uid(Pod pod) {
    return String.valueOf(pod.getMetadata().getUid());
  }

  private Answer ask(String node, Map<String, String> labels) {
    Optional<Node> fresh = cluster.ask(node);
    if (fresh.isEmpty()) {
      return Answer.DELETED;
    }
    if (fresh.get().matches(labels)) {
      return Answer.SELECTED;
    }
    return fresh.get().runsHostPods() ? Answer.NOT_SELECTED : Answer.NOT_STOPPABLE;
  }
}
