package dev.mainstay.operator.runtime.pages;

import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.HolderObservation;
import dev.mainstay.operator.endpoint.observe.PeerTransitions;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.etcd.monitor.EtcdMonitors;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.pool.KnownPools;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.runtime.api.Targets;
import dev.mainstay.operator.status.CertificateReport;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.web.OutageCauses;
import dev.mainstay.operator.web.ReplicaPage;
import dev.mainstay.operator.web.ResourceWarning;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The content of a replica's pages. All but the warnings come from the probes, and need no API
 * server.
 */
public record ReplicaReports(
    String node,
    Instant since,
    Clock clock,
    EndpointObserver observer,
    Targets targets,
    EtcdMonitors etcd,
    KnownPools pools,
    Function<Instant, CertificateReport> certificates,
    Supplier<ComponentHealth> components,
    Supplier<List<ResourceWarning>> warnings,
    BooleanSupplier apiReachable,
    BooleanSupplier leading) {
  public ReplicaPage page() {
    Instant now = clock.instant();
    List<EndpointReport> endpoints = endpoints(now);
    List<EtcdReport> topologies = etcd.reports();
    return new ReplicaPage(
        node,
        since,
        now,
        apiReachable.getAsBoolean(),
        leading.getAsBoolean(),
        endpoints.stream().map(endpoint -> OutageCauses.add(endpoint, topologies)).toList(),
        topologies,
        poolPage(endpoints),
        certificates.apply(now),
        components.get().line(),
        warnings.get());
  }

  private List<EndpointReport> endpoints(Instant now) {
    return observer.endpoints().stream()
        .map(e -> EndpointReport.of(e, observer.view(e), targets.history(e), now))
        .toList();
  }

  private PoolPage poolPage(List<EndpointReport> endpoints) {
    return pools.page(
        address ->
            endpoints.stream()
                .flatMap(endpoint -> endpoint.addresses().stream())
                .filter(vip -> vip.address().equals(address) && !vip.routed())
                .findFirst()
                .map(vip -> vip.onNodes().stream().sorted().toList()));
  }

  public PeerTransitions.Observations observations() {
    Map<String, List<Transition>> seen = new LinkedHashMap<>();
    observer.endpoints().forEach(e -> seen.put(e, observer.view(e).transitions()));
    Map<String, HolderObservation> holders = new LinkedHashMap<>();
    Instant now = clock.instant();
    observer.endpoints().forEach(e -> holders.put(e, observer.view(e).holders(now)));
    return new PeerTransitions.Observations(node, seen, holders);
  }

  public Map<String, Object> status() {
    Map<String, Object> page = new LinkedHashMap<>();
    page.put("node", node);
    page.put("time", clock.instant());
    page.put("apiReachable", apiReachable.getAsBoolean());
    page.put("leading", leading.getAsBoolean());
    Map<String, Object> endpoints = new LinkedHashMap<>();
    observer.endpoints().forEach(e -> endpoints.put(e, observer.view(e)));
    page.put("endpoints", endpoints);
    List<EtcdReport> reports = etcd.reports();
    page.put("etcd", reports.getFirst());
    page.put("moreEtcd", reports.subList(1, reports.size()));
    page.put("certificates", certificates.apply(clock.instant()).read());
    page.put("components", components.get().nodes());
    if (!pools.all().isEmpty()) {
      page.put("poolAddresses", poolPage(endpoints(clock.instant())).rows());
    }
    return page;
  }
}
