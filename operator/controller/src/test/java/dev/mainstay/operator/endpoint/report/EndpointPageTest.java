package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.ConnectionLoad;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.web.PageSamples;
import dev.mainstay.operator.web.StatusView;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the page that people read while the API is down. Expected text: {@code
 * src/test/resources/golden/page/endpoint}.
 */
class EndpointPageTest {
  private static final Instant NOW = Instant.parse("2026-01-02T03:14:15.926Z");
  private static final IpAddress SECOND = ip("192.0.2.101");

  @Test
  void pageShowsHoldersAndProblems() throws IOException {
    // Given
    Map<String, EndpointView> views = new TreeMap<>();
    views.put(
        "all-is-well",
        view(
            Map.of(VIP, answering("cp-1")),
            List.of(node("cp-1", 3, VIP), node("cp-2", 3), node("cp-3", 3))));
    views.put(
        "holder-died",
        new EndpointView(
            Map.of(VIP, answering("cp-2")),
            sights(silent("cp-1", 754), node("cp-2", 2, VIP), node("cp-3", 2)),
            List.of(
                moved("cp-3", "cp-3", 40, Duration.ofHours(5)),
                moved("cp-3", "cp-1", 0, Duration.ofHours(4)),
                moved("cp-1", "cp-2", 235, Duration.ofSeconds(754)))));
    views.put(
        "no-api-server",
        view(
            Map.of(VIP, down("cp-1", 95)),
            List.of(node("cp-1", 0, VIP), node("cp-2", 0), node("cp-3", 0))));
    views.put(
        "nobody-has-it",
        view(
            Map.of(VIP, down("cp-1", 34)),
            List.of(silent("cp-1", 34), unfit("cp-2"), never("cp-3"))));
    views.put(
        "several-holders",
        view(
            Map.of(VIP, answering("cp-1")),
            List.of(node("cp-1", 3, VIP), node("cp-2", 3, VIP), node("cp-3", 3))));
    views.put(
        "two-addresses-and-the-way-to-one-is-broken",
        view(
            Map.of(VIP, answering("cp-1"), SECOND, new AddressView(null, false, NOW, null)),
            List.of(node("cp-1", 3, VIP), node("cp-2", 3, SECOND))));
    views.put(
        "holder-is-full",
        view(
            Map.of(VIP, answering("cp-2")),
            List.of(full(node("cp-1", 3)), full(node("cp-2", 3, VIP)), node("cp-3", 3))));
    views.put(
        "prober-stands-still",
        view(
            Map.of(VIP, new AddressView("cp-1", true, NOW.minusSeconds(40), null)),
            List.of(silent("cp-1", 40), silent("cp-2", 40))));
    Golden golden = Golden.of("page", "endpoint");

    // When, Then
    for (Map.Entry<String, EndpointView> view : views.entrySet()) {
      EndpointReport report = EndpointReport.of("main", view.getValue(), List.of(), NOW);
      golden.expect(view.getKey() + ".txt", EndpointPage.of(List.of(report), NOW));
    }
    golden.expect("no-endpoint.txt", EndpointPage.of(List.of(), NOW));
    golden.expectNoOtherFiles();
  }

  @Test
  void browserMarksTheAddressOfFullHolder() {
    // Given
    var view = view(Map.of(VIP, answering("cp-1")), List.of(full(node("cp-1", 3, VIP))));
    var report = EndpointReport.of("main", view, List.of(), NOW);

    // When
    var page = StatusView.of(PageSamples.of(List.of(report), List.of(), PoolPage.EMPTY, NOW));

    // Then
    assertThat(page.addresses().getFirst().answer().mark()).isEqualTo(StatusView.Mark.BAD);
  }

  @Test
  void holderThatOnlyNearsItsLimitGetsNoRemark() {
    // Given
    NodeObservation holder = withLoad(node("cp-1", 3, VIP), new ConnectionLoad(8000, false));
    var view = view(Map.of(VIP, answering("cp-1")), List.of(holder));

    // When
    var report = EndpointReport.of("main", view, List.of(), NOW);

    // Then
    assertThat(EndpointPage.remarks(report.addresses().getFirst(), report.nodes())).isEmpty();
  }

  private static EndpointView view(
      Map<IpAddress, AddressView> addresses, List<NodeObservation> nodes) {
    return new EndpointView(addresses, sights(nodes.toArray(NodeObservation[]::new)), List.of());
  }

  private static Map<String, NodeObservation> sights(NodeObservation... nodes) {
    return Stream.of(nodes).collect(Collectors.toMap(NodeObservation::node, n -> n));
  }

  private static AddressView answering(String holder) {
    return new AddressView(holder, true, NOW, null);
  }

  private static AddressView down(String last, int seconds) {
    return new AddressView(last, false, NOW, NOW.minusSeconds(seconds));
  }

  private static Transition moved(String from, String to, int outage, Duration ago) {
    return new Transition(VIP, from, to, NOW.minus(ago), outage, outage / 25, "cp-4");
  }

  private static NodeObservation full(NodeObservation node) {
    return withLoad(node, new ConnectionLoad(8000, true));
  }

  private static NodeObservation withLoad(NodeObservation node, ConnectionLoad load) {
    return new NodeObservation(node.node(), node.report().withConnectionLoad(load), NOW, 0);
  }

  /** A healthy node whose kernel has these addresses. */
  private static NodeObservation node(String name, int apiServers, IpAddress... addresses) {
    List<Vrrp> vrrp =
        Stream.of(VIP, SECOND)
            .map(a -> vrrp(a, List.of(addresses).contains(a) ? "MASTER" : "BACKUP"))
            .toList();
    List<String> down = Stream.of("cp-1", "cp-2", "cp-3").limit(3 - apiServers).toList();
    return new NodeObservation(name, report(name, vrrp, true, apiServers, down), NOW, 0);
  }

  private static NodeObservation unfit(String name) {
    return new NodeObservation(
        name, report(name, List.of(vrrp(VIP, "FAULT")), false, 2, List.of()), NOW, 0);
  }

  private static NodeObservation silent(String name, int seconds) {
    return new NodeObservation(
        name, node(name, 3, VIP).report(), NOW.minusSeconds(seconds), seconds);
  }

  private static NodeObservation never(String name) {
    return new NodeObservation(name, null, null, 9);
  }

  private static Vrrp vrrp(IpAddress address, String state) {
    return new Vrrp(address, "eth0", state, "2026-01-01T20:00:00.123Z", state.equals("MASTER"));
  }

  private static NodeReport report(
      String name, List<Vrrp> vrrp, boolean healthy, int apiServers, List<String> down) {
    var twin = new LoadBalancer(healthy, apiServers, null, null, Map.of(), down);
    return new NodeReport(
        name, vrrp, null, Map.of("a", twin, "b", twin), List.of(), List.of(), false, null);
  }
}
