package dev.mainstay.operator.web;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.MemberStatus;
import dev.mainstay.operator.endpoint.report.EndpointPage;
import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.endpoint.report.Standby;
import dev.mainstay.operator.etcd.backup.BackupLine;
import dev.mainstay.operator.etcd.drain.GuardLines;
import dev.mainstay.operator.etcd.quorum.RestoreRecord;
import dev.mainstay.operator.etcd.report.EtcdFigures;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the browser shows, in the order of the page. Pure.
 *
 * @param seenFrom sentence with the node of this replica and the time
 * @param warnings of the resources
 * @param nodes every control-plane node that is known, by name
 * @param mayGoDown which nodes may be taken down now, and why not the others
 * @param services the addresses of the pools that are in use
 * @param moves newest first
 * @param text the details for terminals
 */
public record StatusView(
    Headline headline,
    String seenFrom,
    List<String> warnings,
    List<Address> addresses,
    List<Node> nodes,
    String mayGoDown,
    List<Etcd> etcd,
    List<PoolPage.Row> services,
    List<TimelineEntry> moves,
    String text) {

  /** How a value is marked, besides its text. The worst comes last. */
  public enum Mark {
    GOOD,
    WARNING,
    UNKNOWN,
    BAD;

    /** Class in the style sheet. */
    public String style() {
      return name().toLowerCase(Locale.ROOT);
    }

    static Mark of(boolean good) {
      return good ? GOOD : BAD;
    }
  }

  /** A short text and whether it is good news. */
  public record Fact(String text, Mark mark) {
    static final Fact UNKNOWN = new Fact("not known", Mark.UNKNOWN);
  }

  /** One virtual IP; {@code remarks}: its problems. */
  public record Address(String address, String endpoint, Fact answer, List<String> remarks) {}

  /**
   * One control-plane node.
   *
   * @param holds virtual IPs that it has
   * @param role whether it could take them over
   * @param mayGoDown answer to "may I take it down now?"
   */
  public record Node(
      String name,
      List<String> holds,
      Fact role,
      Fact loadBalancers,
      Fact apiServer,
      Fact etcd,
      Fact mayGoDown,
      boolean cordoned) {}

  /**
   * One etcd.
   *
   * @param tolerance how many more members may fail
   * @param backups their state and age
   * @param backup the newest backup; null without backups
   * @param restore the restore from which etcd has its data; null if there was none
   * @param drains what the drain guard does; empty without it
   */
  public record Etcd(
      String name,
      Fact state,
      String summary,
      Fact tolerance,
      Fact backups,
      @Nullable String backup,
      @Nullable String restore,
      List<String> drains) {}

  public static StatusView of(ReplicaPage page) {
    List<EndpointReport> endpoints = page.endpoints();
    List<EtcdReport> topologies = page.etcd();
    Instant now = page.now();
    TreeSet<String> names = new TreeSet<>();
    endpoints.forEach(e -> e.nodes().forEach(node -> names.add(node.name())));
    topologies.stream()
        .flatMap(report -> members(report.status()))
        .map(MemberStatus::node)
        .filter(Objects::nonNull)
        .forEach(names::add);
    List<Node> nodes = names.stream().map(name -> node(name, endpoints, topologies)).toList();
    return new StatusView(
        Headline.of(Findings.of(page, nodes)),
        page.seenFrom(),
        page.warnings().stream().map(ResourceWarning::text).toList(),
        endpoints.stream().flatMap(e -> addresses(e, now)).toList(),
        nodes,
        mayGoDown(topologies),
        topologies.stream().map(report -> etcd(report, now)).toList(),
        page.pools().rows(),
        TimelineEntry.all(endpoints),
        page.details());
  }

  private static Stream<Address> addresses(EndpointReport endpoint, Instant now) {
    return endpoint.addresses().stream()
        .map(
            a ->
                new Address(
                    a.address().toString(),
                    endpoint.endpoint(),
                    new Fact(
                        EndpointPage.answer(a, now),
                        EndpointReport.isStale(a.askedAt(), now)
                            ? Mark.UNKNOWN
                            : Mark.of(
                                a.answering()
                                    && EndpointPage.fullHolder(a, endpoint.nodes()).isEmpty())),
                    EndpointPage.remarks(a, endpoint.nodes())));
  }

  private static Node node(
      String name, List<EndpointReport> endpoints, List<EtcdReport> topologies) {
    List<EndpointReport.Node> entries =
        endpoints.stream()
            .flatMap(e -> e.nodes().stream())
            .filter(node -> node.name().equals(name))
            .toList();
    List<NodeReport> reports =
        entries.stream().flatMap(node -> Stream.ofNullable(node.report())).toList();
    List<String> holds =
        entries.stream().flatMap(node -> node.held().stream()).map(IpAddress::toString).toList();
    long working = reports.stream().mapToLong(NodeReport::healthyLoadBalancers).sum();
    long balancers = reports.stream().mapToLong(report -> report.loadBalancers().size()).sum();
    boolean cordoned = topologies.stream().anyMatch(report -> report.cordoned().contains(name));
    return new Node(
        name,
        holds,
        entries.stream().anyMatch(node -> node.partialFailure() != null)
            ? new Fact("partial failure", Mark.BAD)
            : role(reports, !holds.isEmpty()),
        reports.isEmpty()
            ? Fact.UNKNOWN
            : new Fact(working + " of " + balancers + " healthy", Mark.of(working == balancers)),
        apiServer(name, endpoints),
        member(name, topologies),
        (cordoned && !holds.isEmpty() && !routed(name, endpoints)) || draining(name, topologies)
            ? new Fact("not yet: draining", Mark.WARNING)
            : mayGoDown(name, topologies),
        cordoned);
  }

  /** With BGP, a node keeps the address after its drain. */
  private static boolean routed(String node, List<EndpointReport> endpoints) {
    return endpoints.stream()
        .filter(e -> e.nodes().stream().anyMatch(one -> one.name().equals(node)))
        .allMatch(e -> e.addresses().stream().allMatch(EndpointReport.Address::routed));
  }

  private static boolean draining(String node, List<EtcdReport> topologies) {
    return topologies.stream()
        .flatMap(report -> Stream.ofNullable(report.status().drainGuard()))
        .flatMap(guard -> guard.waiting().stream())
        .anyMatch(drain -> drain.node().equals(node));
  }

  private static Fact role(List<NodeReport> reports, boolean holds) {
    if (reports.isEmpty()) {
      return new Fact("not reporting", Mark.UNKNOWN);
    }
    boolean fit = reports.stream().allMatch(NodeReport::mayHold);
    return holds
        ? new Fact("holder", Mark.GOOD)
        : new Fact(Standby.text(reports).orElse("cannot take over"), Mark.of(fit));
  }

  private static Fact member(String node, List<EtcdReport> topologies) {
    boolean allKnown = topologies.stream().allMatch(t -> t.status().members() != null);
    return topologies.stream()
        .flatMap(t -> members(t.status()))
        .filter(member -> node.equals(member.node()))
        .map(StatusView::member)
        .max(Comparator.comparing(Fact::mark)) // what is bad comes last
        .orElse(allKnown ? new Fact("none", Mark.UNKNOWN) : Fact.UNKNOWN);
  }

  /**
   * Every etcd that has a member on the node has to allow it. Without a known member, every etcd
   * has to.
   */
  private static Fact mayGoDown(String node, List<EtcdReport> topologies) {
    List<EtcdTopologyStatus> all = topologies.stream().map(EtcdReport::status).toList();
    List<EtcdTopologyStatus> here =
        all.stream()
            .filter(status -> members(status).anyMatch(member -> node.equals(member.node())))
            .toList();
    List<Boolean> answers =
        (here.isEmpty() ? all : here)
            .stream()
                .flatMap(status -> Stream.ofNullable(status.disruption()))
                .map(disruption -> disruption.nodes().contains(node))
                .toList();
    if (answers.isEmpty() || answers.size() < here.size()) {
      return Fact.UNKNOWN;
    }
    boolean safe = !answers.contains(false);
    return new Fact(safe ? "yes" : "no", Mark.of(safe));
  }

  private static String mayGoDown(List<EtcdReport> topologies) {
    String known =
        topologies.stream()
            .filter(report -> report.status().disruption() != null)
            .map(
                report ->
                    (topologies.size() > 1 ? "EtcdTopology " + report.topology() + ": " : "")
                        + Objects.requireNonNull(report.status().disruption()).message())
            .collect(Collectors.joining(" "));
    return known.isEmpty() ? "It is not known which nodes can be taken down." : known;
  }

  /** According to the node that reaches most API servers. Only selected nodes are checked. */
  private static Fact apiServer(String name, List<EndpointReport> endpoints) {
    List<NodeReport> reports =
        endpoints.stream()
            .filter(e -> e.nodes().stream().anyMatch(node -> node.name().equals(name)))
            .flatMap(e -> e.nodes().stream())
            .flatMap(node -> Stream.ofNullable(node.report()))
            .filter(report -> report.backendsUp() > 0 || !report.backendsDown().isEmpty())
            .sorted(Comparator.comparingInt(NodeReport::backendsUp).reversed())
            .toList();
    if (reports.isEmpty()) {
      return Fact.UNKNOWN;
    }
    if (!reports.getFirst().backendsDown().contains(name)) {
      return new Fact("up", Mark.GOOD);
    }
    return reports.stream().allMatch(report -> report.backendsDown().contains(name))
        ? new Fact("down", Mark.BAD)
        : new Fact("not reached by all", Mark.WARNING);
  }

  private static Fact member(MemberStatus member) {
    return !works(member)
        ? new Fact(member.health().name(), Mark.BAD)
        : new Fact(member.role().name().toLowerCase(Locale.ROOT), Mark.GOOD);
  }

  static boolean works(MemberStatus member) {
    return member.health() == MemberStatus.Health.Participating
        || member.health() == MemberStatus.Health.Replicating;
  }

  private static Etcd etcd(EtcdReport report, Instant now) {
    EtcdTopologyStatus status = report.status();
    var figures = new EtcdFigures(status);
    Mark mark =
        switch (figures.changing() ? State.Unknown : figures.state()) {
          case Healthy -> Mark.GOOD;
          case Degraded, AtRisk -> Mark.WARNING;
          case Unknown -> Mark.UNKNOWN;
          case ReadOnly, QuorumLost, SplitBrain -> Mark.BAD;
        };
    return new Etcd(
        report.topology().isEmpty() ? "etcd" : report.topology(),
        new Fact(figures.stateText(), mark),
        Objects.requireNonNullElse(status.summary(), "")
            + (report.stale() ? " This observation is stale." : "")
            + performanceProblem(status),
        new Fact(
            figures.toleranceText(),
            figures.tolerance().isEmpty()
                    || (figures.changing() && figures.tolerance().getAsInt() > 0)
                ? (mark == Mark.BAD ? mark : Mark.UNKNOWN)
                : Mark.of(figures.tolerance().getAsInt() > 0)),
        BackupFact.of(status, now),
        status.backup() == null ? null : BackupLine.of(status.backup()),
        status.restore() == null ? null : RestoreRecord.describe(status.restore()),
        GuardLines.of(status.drainGuard()));
  }

  private static String performanceProblem(EtcdTopologyStatus status) {
    return Stream.ofNullable(status.conditions())
        .flatMap(List::stream)
        .filter(c -> c.type().equals(ConditionType.PERFORMANCE_HEALTHY.text()))
        .filter(c -> c.status().equals(ConditionStatus.FALSE.text()))
        .map(c -> " " + c.message())
        .collect(Collectors.joining());
  }

  private static Stream<MemberStatus> members(EtcdTopologyStatus status) {
    return Stream.ofNullable(status.members()).flatMap(List::stream);
  }
}
