package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Publishes what this replica observes as metrics. Each metric has one series per virtual IP, and a
 * cluster has only a few virtual IPs.
 */
public final class EndpointMetrics {
  private final EndpointObserver observer;
  private final Function<String, Map<String, Instant>> expiries;
  private final Clock clock;
  private final MeterRegistry registry;
  private final MultiGauge answering;
  private final MultiGauge lastOutage;
  private final MultiGauge holders;
  private final MultiGauge apiServersUp;
  private final MultiGauge apiServersDown;
  private final MultiGauge certificates;
  private final MultiGauge partialFailures;

  /**
   * Creates it.
   *
   * @param expiries of an endpoint: by node, when the certificate of its API server expires
   */
  public EndpointMetrics(
      EndpointObserver observer,
      Function<String, Map<String, Instant>> expiries,
      Clock clock,
      MeterRegistry registry) {
    this.observer = observer;
    this.expiries = expiries;
    this.clock = clock;
    this.registry = registry;
    this.answering =
        gauge(
            registry,
            "mainstay.endpoint.answering",
            "1 while the virtual IP answers; NaN if it was not probed recently.");
    this.lastOutage =
        gauge(
            registry,
            "mainstay.endpoint.last.outage.seconds",
            "Length of the last outage this replica saw; NaN on the old and the new holder.");
    this.holders =
        gauge(
            registry,
            "mainstay.endpoint.holders",
            "Nodes that report holding the virtual IP; NaN while none reports, and with" + " BGP.");
    this.apiServersUp =
        gauge(
            registry,
            "mainstay.endpoint.api.servers.up",
            "API servers that serve behind the virtual IP; NaN while no node reports.");
    this.apiServersDown =
        gauge(
            registry,
            "mainstay.endpoint.api.servers.down",
            "API servers that fail their health check; NaN while no node reports.");
    this.certificates =
        gauge(
            registry,
            "mainstay.endpoint.api.server.certificate.expiry.timestamp.seconds",
            "When the certificate of the node's API server expires. Only the leader reports it.");
    this.partialFailures =
        gauge(
            registry,
            "mainstay.endpoint.partial.failure",
            "1 while the node runs, but cannot serve clients; the label evidence says why.");
    observer.onTransition(
        (endpoint, t) ->
            (t.to().equals(t.from())
                    ? interruptions(endpoint, t.address())
                    : moves(endpoint, t.address()))
                .increment());
  }

  /** Updates the series. Called before each scrape. */
  public void refresh() {
    List<MultiGauge.Row<?>> up = new ArrayList<>();
    List<MultiGauge.Row<?>> outage = new ArrayList<>();
    List<MultiGauge.Row<?>> held = new ArrayList<>();
    List<MultiGauge.Row<?>> serversUp = new ArrayList<>();
    List<MultiGauge.Row<?>> serversDown = new ArrayList<>();
    List<MultiGauge.Row<?>> expire = new ArrayList<>();
    List<MultiGauge.Row<?>> broken = new ArrayList<>();
    for (String endpoint : observer.endpoints()) {
      expiries
          .apply(endpoint)
          .forEach(
              (node, at) ->
                  expire.add(
                      MultiGauge.Row.of(
                          Tags.of("endpoint", endpoint, "node", node), at.getEpochSecond())));
      EndpointView view = observer.view(endpoint);
      Tags ofEndpoint = Tags.of("endpoint", endpoint);
      broken.addAll(partialFailures(view, ofEndpoint));
      Optional<NodeReport> best =
          reports(view).stream().max(Comparator.comparingInt(NodeReport::backendsUp));
      serversUp.add(row(ofEndpoint, best.map(NodeReport::backendsUp)));
      serversDown.add(row(ofEndpoint, best.map(r -> r.backendsDown().size())));
      view.addresses()
          .forEach(
              (address, a) -> {
                Tags tags = tags(endpoint, address);
                up.add(MultiGauge.Row.of(tags, answering(a, clock.instant())));
                held.add(MultiGauge.Row.of(tags, holders(view, address)));
                outage.add(row(tags, lastOutageSeconds(view, address)));
                // The counter has to exist before the first move. Otherwise queries do not see that
                // it increased.
                var _ = moves(endpoint, address);
                var _ = interruptions(endpoint, address);
              });
    }
    answering.register(up, true);
    lastOutage.register(outage, true);
    holders.register(held, true);
    apiServersUp.register(serversUp, true);
    apiServersDown.register(serversDown, true);
    certificates.register(expire, true);
    partialFailures.register(broken, true);
  }

  /** One series for each node, whatever texts the agents send. */
  private List<MultiGauge.Row<?>> partialFailures(EndpointView view, Tags tags) {
    Map<String, String> evidence = view.partialFailures(clock.instant()).evidence();
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (String node : view.nodes().keySet()) {
      rows.add(
          MultiGauge.Row.of(
              tags.and("node", node, "evidence", evidence.getOrDefault(node, "")),
              evidence.containsKey(node) ? 1 : 0));
    }
    return rows;
  }

  private Counter moves(String endpoint, IpAddress address) {
    return Counter.builder("mainstay.endpoint.moves")
        .description("Moves of the virtual IP to another node since this replica started.")
        .tags(tags(endpoint, address))
        .register(registry);
  }

  private Counter interruptions(String endpoint, IpAddress address) {
    return Counter.builder("mainstay.endpoint.interruptions")
        .description("Outages since this replica started after which the same node answered again.")
        .tags(tags(endpoint, address))
        .register(registry);
  }

  private static Tags tags(String endpoint, IpAddress address) {
    return Tags.of("endpoint", endpoint, "address", address.toString());
  }

  /** An old 1 would keep the alert for a dead address from firing. */
  static double answering(AddressView seen, Instant now) {
    if (EndpointReport.isStale(seen.lastAttempt(), now)) {
      return Double.NaN;
    }
    return seen.answering() ? 1 : 0;
  }

  private static Optional<Double> lastOutageSeconds(EndpointView view, IpAddress address) {
    return view.transitions().reversed().stream()
        .filter(t -> t.address().equals(address))
        .findFirst()
        .map(Transition::independentOutageMillis)
        .map(millis -> millis / 1000.0);
  }

  private static MultiGauge.Row<?> row(Tags tags, Optional<? extends Number> value) {
    return MultiGauge.Row.of(tags, value.map(Number::doubleValue).orElse(Double.NaN));
  }

  /** Number of nodes that report that they have the address. */
  static double holders(EndpointView view, IpAddress address) {
    List<NodeReport> reports = reports(view);
    List<NodeReport.Vrrp> known =
        reports.stream()
            .filter(report -> !view.hasYielded(report, address))
            .flatMap(report -> report.vrrp(address).stream())
            .toList();
    return reports.isEmpty() || known.stream().anyMatch(NodeReport.Vrrp::routed)
        ? Double.NaN
        : known.stream().filter(NodeReport.Vrrp::present).count();
  }

  /** Reports of nodes that answered the last poll. An older report may be wrong by now. */
  private static List<NodeReport> reports(EndpointView view) {
    return view.nodes().values().stream()
        .filter(observation -> observation.failures() == 0)
        .map(NodeObservation::report)
        .filter(Objects::nonNull)
        .toList();
  }

  private static MultiGauge gauge(MeterRegistry registry, String name, String help) {
    return MultiGauge.builder(name).description(help).register(registry);
  }
}
