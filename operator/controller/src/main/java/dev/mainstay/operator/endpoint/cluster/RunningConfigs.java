package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.facts.DataPlanes;
import dev.mainstay.operator.endpoint.facts.FormerOwners;
import dev.mainstay.operator.endpoint.facts.RunningConfig;
import dev.mainstay.operator.endpoint.facts.Stopwatch;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Reads from the caches what the data planes run. */
final class RunningConfigs {
  private RunningConfigs() {}

  /** {@code written}: configuration by node of the endpoint with this name. */
  static DataPlanes of(
      String name,
      Sources sources,
      NodeConfigs written,
      EndpointView view,
      Instant now,
      Stopwatch<IpAddress> idle) {
    Map<String, RunningConfig> others = new TreeMap<>();
    sources
        .daemonSets
        .list(set -> !EndpointFactsReader.labelled(set, name))
        .map(set -> set.getMetadata().getLabels().get(Labels.ENDPOINT))
        .filter(Objects::nonNull)
        .forEach(other -> others.computeIfAbsent(other, o -> read(o, sources)));
    Map<String, NodeReport> reports = new TreeMap<>();
    view.nodes()
        .forEach(
            (node, observation) -> observation.fresh(now).ifPresent(r -> reports.put(node, r)));
    boolean awaiting = FormerOwners.isAwaited(written);
    return DataPlanes.of(
        read(name, sources), others, new DataPlanes.Agents(written, reports, awaiting), idle);
  }

  private static RunningConfig read(String name, Sources sources) {
    return RunningConfig.of(
        sources.daemonSets.list(set -> EndpointFactsReader.labelled(set, name)).toList(),
        sources.pods().filter(pod -> EndpointFactsReader.labelled(pod, name)).toList(),
        sources.configMaps.list(config -> EndpointFactsReader.labelled(config, name)).toList());
  }

  /**
   * Forgets router ids and seats that no node uses. They would outlive a corrected spec otherwise.
   *
   * @param hasPods whether the data plane has any pod
   */
  static Allocation inUse(
      Allocation given, DataPlanes planes, ControlPlaneEndpoint endpoint, boolean hasPods) {
    // After the loss of the ConfigMap, only the status tells of nodes that have not reported yet.
    boolean unused =
        planes.own().addresses().isEmpty()
            && planes.given().isEmpty()
            && !(hasPods && Allocations.lost(endpoint.getStatus()).isPresent());
    int first = endpoint.getSpec().haproxyKeepalived().virtualRouterId();
    boolean renumbered =
        !planes.own().addresses().isEmpty()
            && planes.serving().isEmpty()
            && planes.own().firstRouterId().filter(id -> id != first).isPresent();
    return unused || renumbered ? new Allocation(given.slot(), Map.of()) : given;
  }
}
