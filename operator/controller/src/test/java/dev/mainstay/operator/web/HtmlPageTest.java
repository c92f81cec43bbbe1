package dev.mainstay.operator.web;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.etcd.drain.io.GuardSamples;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlan;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlan.Step;
import dev.mainstay.operator.etcd.report.EtcdPage;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.web.StatusView.Fact;
import dev.mainstay.operator.web.StatusView.Mark;
import dev.mainstay.operator.web.StatusView.Node;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The status page in a browser, after the holder cp-1 has died. */
class HtmlPageTest {
  private static final Instant NOW = Instant.parse("2026-01-02T03:14:15Z");

  private static final String ETCD =
      """
      {"state": "AtRisk", "summary": "2 of 3 members take part.",
       "quorum": {"votingMembers": 3, "required": 2, "participating": 2, "faultToleranceNow": 0},
       "members": [
         {"id": "1", "node": "cp-1", "role": "Follower", "health": "Unreachable", "ifLost": "QuorumKept", "lastTransitionTime": ""},
         {"id": "2", "node": "cp-2", "role": "Leader", "health": "Participating", "ifLost": "QuorumLost", "lastTransitionTime": ""},
         {"id": "3", "node": "THIRD", "role": "Follower", "health": "Participating", "ifLost": "QuorumLost", "lastTransitionTime": ""}],
       "disruption": {"allowed": false, "nodes": ["cp-1"], "reason": "ToleranceExhausted",
                      "message": "Only cp-1 may be taken down now. The quorum needs cp-2, cp-3."}}
      """;

  @Test
  void pageShowsNodesAndMoves() throws IOException {
    // Given
    Golden golden = Golden.of("page", "browser");

    // Then
    golden.expect(
        "holder-died.html",
        HtmlPage.of(view("cp-3")).replace(HtmlPage.STYLE, "").replace(HtmlPage.SCRIPT, ""));
    golden.expectNoOtherFiles();
  }

  @Test
  void planForFullDatabaseHasCommandsToCopy() throws IOException {
    // Given
    var plan =
        new SpacePlan("It is full.", List.of(new Step("Read.", null), new Step("Run.", "a && b")));
    var report =
        new EtcdReport(
            "main",
            "cp-3",
            null,
            null,
            false,
            etcd("main", ETCD.replace("AtRisk", "ReadOnly")).status(),
            plan,
            List.of());

    // When
    String html =
        HtmlPage.of(StatusView.of(PageSamples.of(List.of(), List.of(report), PoolPage.EMPTY, NOW)));

    // Then
    assertThat(html)
        .contains("It is full.", "<li>Read.</li>", "<li>Run.<pre>a &amp;&amp; b</pre></li>");
  }

  @Test
  void bothPagesShowPermitAndWaitingDrain() throws IOException {
    // Given
    var disruption =
        new EtcdTopologyStatus.Disruption(false, List.of(), "", "", null, null)
            .withGuard(GuardSamples.WAITING);
    EtcdTopologyStatus status = etcd("main", "{}").status().withDisruption(disruption);
    var reports =
        List.of(new EtcdReport("main", "cp-3", null, null, false, status, null, List.of()));

    // When
    String html =
        HtmlPage.of(StatusView.of(PageSamples.of(List.of(), reports, PoolPage.EMPTY, NOW)));

    // Then
    for (String page : List.of(html, EtcdPage.of(reports))) {
      assertThat(page)
          .contains(
              "A drain waits.",
              "cp-1 got the permit at 1970-01-01T00:01:00Z (Released).",
              "cp-2 has waited since 1970-01-01T00:02:00Z: Uncordon cp-1.");
    }
  }

  @Test
  void eachNodeShowsItsParts() throws IOException {
    // When
    Map<String, Node> nodes =
        view("cp-3").nodes().stream().collect(Collectors.toMap(Node::name, node -> node));

    // Then
    assertThat(nodes.get("cp-1"))
        .extracting(Node::role, Node::apiServer, Node::etcd, Node::mayGoDown)
        .containsExactly(
            new Fact("not reporting", Mark.UNKNOWN),
            new Fact("down", Mark.BAD),
            new Fact("Unreachable", Mark.BAD),
            new Fact("yes", Mark.GOOD));
    assertThat(nodes.get("cp-2"))
        .extracting(Node::holds, Node::loadBalancers, Node::etcd, Node::mayGoDown)
        .containsExactly(
            List.of(VIP.toString()),
            new Fact("2 of 2 healthy", Mark.GOOD),
            new Fact("leader", Mark.GOOD),
            new Fact("no", Mark.BAD));
  }

  /**
   * Kubernetes can keep its Events in an etcd of its own, which allows what the other one forbids.
   */
  @Test
  void everyEtcdOfNodeHasToAllowItsLoss() throws IOException {
    // Given
    String events =
        ETCD.replace("\"cp-2\", \"role\"", "\"ev-2\", \"role\"")
            .replace("[\"cp-1\"]", "[\"cp-1\", \"cp-2\"]");
    var topologies = List.of(etcd("events", events), etcd("main", ETCD));

    // When
    StatusView view = StatusView.of(PageSamples.of(List.of(), topologies, PoolPage.EMPTY, NOW));

    // Then
    assertThat(view.nodes())
        .filteredOn(node -> node.name().startsWith("cp-"))
        .extracting(node -> node.mayGoDown().text())
        .containsExactly("yes", "no");
    assertThat(view.mayGoDown()).contains("EtcdTopology events: ", "EtcdTopology main: ");
  }

  /** The node may run a member that was not matched with it. */
  @Test
  void nodeWithoutMemberNeedsEveryEtcdToAllowItsLoss() throws IOException {
    // Given
    String unmatched = ETCD.replace("THIRD", "elsewhere");
    var topologies =
        List.of(
            etcd("events", unmatched.replace("[\"cp-1\"]", "[\"cp-3\"]")), etcd("main", unmatched));

    // When
    StatusView view = view(topologies);

    // Then
    assertThat(view.nodes())
        .filteredOn(node -> node.name().equals("cp-3"))
        .extracting(node -> node.mayGoDown().text())
        .containsExactly("no");
  }

  @Test
  void apiServerOfNodeThatOnlyRunsEtcdIsNotKnown() throws IOException {
    assertThat(view("etcd-3").nodes())
        .filteredOn(node -> node.name().equals("etcd-3"))
        .extracting(Node::apiServer)
        .containsExactly(Fact.UNKNOWN);
  }

  @Test
  void apiServerThatOnlyItsOwnNodeReachesIsNotCalledDown() {
    // Given
    var observations = new TreeMap<String, NodeObservation>();
    List<String> names = List.of("cp-1", "cp-2", "cp-3");
    for (String node : names) {
      var others = names.stream().filter(other -> !other.equals(node)).toList();
      var balancer = new LoadBalancer(true, 1, "", true, Map.of(), others);
      var report = EndpointSamples.report(node, Map.of("a", balancer));
      observations.put(node, new NodeObservation(node, report, NOW, 0));
    }
    var endpoint =
        EndpointReport.of(
            "main", new EndpointView(Map.of(), observations, List.of()), List.of(), NOW);

    // When
    StatusView view =
        StatusView.of(PageSamples.of(List.of(endpoint), List.of(), PoolPage.EMPTY, NOW));

    // Then
    assertThat(view.headline().text())
        .contains("The API server on cp-2 runs, but not every node reaches it.")
        .containsOnlyOnce("firewalls")
        .doesNotContain("is down");
  }

  @Test
  void memberIsNotKnownWithoutMemberList() throws IOException {
    // Given
    var seen = EndpointSamples.view(new NodeObservation("cp-2", report("cp-2", true), NOW, 0));
    var endpoint = EndpointReport.of("main", seen, List.of(), NOW);

    // When
    StatusView view =
        StatusView.of(
            PageSamples.of(List.of(endpoint), List.of(etcd("main", "{}")), PoolPage.EMPTY, NOW));

    // Then
    assertThat(view.nodes()).extracting(Node::etcd).containsExactly(Fact.UNKNOWN);
  }

  @Test
  void textFromElsewhereIsNoHtml() throws IOException {
    assertThat(HtmlPage.of(view("<script>alert(1)</script>")))
        .contains("&lt;script&gt;alert(1)")
        .containsOnlyOnce("<script");
  }

  @Test
  void textOfPoolsAndServicesIsNoHtml() {
    // Given
    var row = new PoolPage.Row("<x-a>", "<x-b>", List.of("<x-c>"), List.of("<x-d>"));
    var pools = new PoolPage(List.of(row));

    // Then
    assertThat(HtmlPage.of(StatusView.of(PageSamples.of(List.of(), List.of(), pools, NOW))))
        .contains("&lt;x-a&gt;", "&lt;x-b&gt;", "&lt;x-c&gt;", "&lt;x-d&gt;")
        .doesNotContain("<x-");
  }

  /** It also has to work while there is no way to the Internet. */
  @Test
  void pageLoadsNothing() throws IOException {
    assertThat(HtmlPage.of(view("cp-3"))).doesNotContain("http://", "https://", "src=", "@import");
  }

  private static StatusView view(String thirdNode) throws IOException {
    return view(List.of(etcd("main", ETCD.replace("THIRD", thirdNode))));
  }

  private static StatusView view(List<EtcdReport> topologies) {
    var observations = new TreeMap<String, NodeObservation>();
    observations.put("cp-1", new NodeObservation("cp-1", null, null, 9));
    observations.put("cp-2", new NodeObservation("cp-2", report("cp-2", true), NOW, 0));
    observations.put("cp-3", new NodeObservation("cp-3", report("cp-3", false), NOW, 0));
    var seen =
        new EndpointView(
            Map.of(VIP, new AddressView("cp-2", true, NOW, null)),
            observations,
            List.of(new Transition(VIP, "cp-1", "cp-2", NOW.minusSeconds(60), 250, 9, "cp-3")));
    String earlier = NOW.minusSeconds(9000).toString();
    var switchover =
        new Failover(
            VIP.toString(),
            "cp-3",
            "cp-1",
            earlier,
            50,
            "50ms",
            Kind.Switchover,
            "Requested",
            null,
            null);
    return StatusView.of(
        PageSamples.of(
            List.of(EndpointReport.of("main", seen, List.of(switchover), NOW)),
            topologies,
            PoolPage.EMPTY,
            NOW));
  }

  private static EtcdReport etcd(String name, String status) throws IOException {
    var read = new ObjectMapper().readValue(status, EtcdTopologyStatus.class);
    return new EtcdReport(name, "cp-3", null, null, false, read, null, List.of());
  }

  private static NodeReport report(String node, boolean holds) {
    var balancer = new LoadBalancer(true, 2, "", true, Map.of(), List.of("cp-1"));
    var vrrp = new Vrrp(VIP, "eth0", holds ? "MASTER" : "BACKUP", null, holds);
    return EndpointSamples.speakingVrrp(node, Map.of("a", balancer, "b", balancer), vrrp);
  }

  @Test
  void cordonedHolderIsDrainingAndNotSafe() throws IOException {
    // Given
    var status = etcd("main", ETCD.replace("[\"cp-1\"]", "[\"cp-2\"]")).status();
    var report = new EtcdReport("main", "cp-3", null, null, false, status, null, List.of("cp-2"));

    // When
    StatusView view = view(List.of(report));

    // Then
    assertThat(view.nodes())
        .filteredOn(Node::cordoned)
        .extracting(Node::name, Node::mayGoDown)
        .containsExactly(tuple("cp-2", new Fact("not yet: draining", Mark.WARNING)));
  }

  @Test
  void memberThatIsDownGetsAStepForItsNode() throws IOException {
    // When
    Headline top = view("cp-3").headline();

    // Then
    assertThat(top.verdict()).isEqualTo("etcd works without cp-1, and can lose no more members.");
    assertThat(top.steps().getFirst().text()).startsWith("Check that cp-1 is switched on");
    assertThat(top.steps().getFirst().commands()).contains("crictl logs");
  }
}
