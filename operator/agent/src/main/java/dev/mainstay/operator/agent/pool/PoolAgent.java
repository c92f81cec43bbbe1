package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.ServicePort;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rounds of a pool's agent. */
final class PoolAgent {
  private final PoolHost host;
  private final File ipvsInterface;
  private final ProxyWatch proxy;
  private final Consumer<List<Link>> sources;
  private final TrackFiles tracks;
  private final PoolLoader loader;
  private final ArpCheck arp;
  private final List<PortFilter> filters;
  private final Strays strays;
  private final Handovers handovers;
  private final HearingChecks hearing;
  private final AdvertisementCheck advertisements;
  private final FaultTexts faults = new FaultTexts();
  private final PoolKeepalived keepalived;
  private final ProblemLog problems;

  private Set<IpAddress> held = Set.of();

  /** See {@link Eligibility#claimed}. */
  private Set<IpAddress> claimed = Set.of();

  private String watched = "";
  private String reported = "";
  private boolean hurries;
  private boolean lifetimesWritten;
  private PeerReport forPeers = new PeerReport("", Map.of());

  /**
   * Creates the agent.
   *
   * @param root folder in which it finds all its files; {@code /} except in tests
   * @param sources tells keepalived whether the node has its source addresses
   */
  PoolAgent(
      PoolHost host,
      Path root,
      Supplier<Arp> sockets,
      ProxyWatch proxy,
      Handovers handovers,
      HearingChecks hearing,
      Consumer<List<Link>> sources)
      throws IOException {
    this.host = host;
    this.ipvsInterface = root.resolve("sys/class/net").resolve(Interfaces.IPVS).toFile();
    this.proxy = proxy;
    this.handovers = handovers;
    this.hearing = hearing;
    this.advertisements = new AdvertisementCheck(host);
    this.sources = sources;
    this.tracks = new TrackFiles(host);
    this.loader = new PoolLoader(host, tracks, offered(root).resolve(PoolConfig.KEY));
    this.arp = new ArpCheck(sockets.get(), host.time());
    this.filters = Stream.of(Family.values()).map(family -> new PortFilter(host, family)).toList();
    this.strays = new Strays(host);
    this.keepalived = new PoolKeepalived(host, loader, sockets.get());
    this.problems = new ProblemLog(host::log);
    this.held = Interfaces.held(host.node().links(), loader.assignments(), tracks.enabled());
  }

  /** The volume of the pool's ConfigMap. */
  static Path offered(Path root) {
    return root.resolve("etc/mainstay/pool");
  }

  /** Whether the last round has left something that cannot wait for a second. */
  boolean hurries() {
    return hurries;
  }

  /** The result of the last round for the other agents. */
  PeerReport forPeers() {
    return forPeers;
  }

  /** Everything that is done once a second, and whenever something changes. */
  PoolReport round() {
    loader.load();
    List<AssignedAddress> assignments = loader.assignments();
    if (!loader.hash().equals(watched)) {
      watched = loader.hash();
      proxy.watch(assignments);
      arp.watch(assignments);
      lifetimesWritten = false;
    }
    lifetimesWritten = lifetimesWritten || Lifetimes.write(host, assignments);
    List<Link> links = host.node().links();
    if (links.isEmpty()) {
      throw new IllegalStateException("the node's interfaces cannot be read");
    }
    Set<IpAddress> before = new HashSet<>(held);
    before.addAll(tracks.enabled());
    held = Interfaces.held(links, assignments, before);
    sources.accept(links);
    keepalived.next(!assignments.isEmpty(), held, tracks.enabled(), links);

    strays.remove(held, assignments, links);
    arp.collect();
    advertisements.collect();
    hearing.next(assignments, links);
    boolean ipvs = ipvsInterface.exists();
    Map<IpAddress, Assessment> assessments = assess(assignments);
    List<Eligibility> all =
        assignments.stream()
            .map(assignment -> eligibility(assignment, links, ipvs, assessments))
            .toList();
    enable(all);
    claimed =
        all.stream()
            .filter(Eligibility::keepsClaim)
            .map(one -> one.assignment().address())
            .collect(Collectors.toSet());
    askNetwork(all, links);
    var reports = new AddressReports(all, held, keepalived.works() ? tracks.enabled() : Set.of());
    forPeers = reports.forPeers(loader.hash());
    hurries =
        arp.awaitsReplies()
            || keepalived.hurries()
            || advertisements.hurries()
            || handovers.hurries()
            || all.stream().anyMatch(Eligibility::waitsForTurn)
            || (!held.isEmpty() && !keepalived.works());
    // The operator gives addresses out when it sees the hash, so foreign ones must be known by
    // then.
    if (keepalived.isCurrent() && !arp.isExploring()) {
      reported = loader.hash();
    }
    return new PoolReport(
        host.name(),
        reported,
        problem(),
        ipvs,
        Interfaces.own(links, held),
        reports.forOperator(faults),
        hearing.unreachable());
  }

  private Map<IpAddress, Assessment> assess(List<AssignedAddress> assignments) {
    long now = host.time().millis();
    var offered =
        assignments.stream()
            .filter(AssignedAddress::isOffered)
            .map(assignment -> facts(assignment, now))
            .toList();
    Map<IpAddress, Assessment> assessments = handovers.next(offered, loader.hash(), now);
    faults.observe(assessments.values(), now);
    return assessments;
  }

  private Handovers.Facts facts(AssignedAddress assignment, long now) {
    IpAddress address = assignment.address();
    boolean enabled = tracks.enabled().contains(address);
    return new Handovers.Facts(
        assignment,
        LocalPodReadiness.of(assignment, enabled, proxy.results(), now),
        enabled,
        enabled && held.contains(address),
        filters.stream().anyMatch(filter -> filter.isOutdated(address)),
        hearing.phase(assignment));
  }

  private Eligibility eligibility(
      AssignedAddress assignment,
      List<Link> links,
      boolean ipvs,
      Map<IpAddress, Assessment> assessments) {
    Ownership ownership = arp.of(assignment.address());
    return new Eligibility(
        assignment,
        tracks.enabled().contains(assignment.address()),
        claimed.contains(assignment.address()),
        assignment.link(links),
        ipvs,
        assessments.getOrDefault(assignment.address(), Assessment.NOT_OFFERED),
        ownership,
        ownership.holder().filter(advertisements::hears).isPresent(),
        host.time().millis());
  }

  private void askNetwork(List<Eligibility> all, List<Link> links) {
    advertisements.listen(all);
    arp.ask(
        all.stream()
            .filter(Eligibility::needsArpCheck)
            .filter(one -> hearing.phase(one.assignment()) != Hearing.Phase.DEAF)
            .sorted(Comparator.comparingInt(Eligibility::urgency))
            .map(Eligibility::assignment)
            .toList(),
        links);
  }

  /** The filter has an address before keepalived may take it, and until the kernel has lost it. */
  private void enable(List<Eligibility> all) {
    Set<IpAddress> wanted = new HashSet<>();
    Map<IpAddress, List<ServicePort>> open = new HashMap<>();
    held.forEach(address -> open.put(address, List.of()));
    tracks.enabled().forEach(address -> open.put(address, List.of()));
    for (Eligibility one : all) {
      IpAddress address = one.assignment().address();
      if (one.isEligible() && keepalived.followsFiles()) {
        wanted.add(address);
      }
      if (wanted.contains(address) || open.containsKey(address)) {
        open.put(address, one.assignment().use().map(Use::ports).orElse(List.of()));
      }
    }
    filters.forEach(filter -> filter.ensure(open));
    wanted.removeIf(address -> filters.stream().noneMatch(filter -> filter.covers(address)));
    tracks.enableOnly(wanted);
  }

  private String problem() {
    String problem =
        Stream.concat(
                Stream.of(
                    hearing.problem(),
                    loader.problem(),
                    keepalived.problem(),
                    arp.problem(),
                    advertisements.problem(),
                    faults.worst()),
                filters.stream().map(PortFilter::problem))
            .distinct()
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; "));
    problems.report(problem);
    return problem;
  }

  /**
   * Removes the port filter if the addresses are gone, and returns whether they are. keepalived
   * must have ended too: if only the agent ends, a backup may still take an address.
   */
  boolean end() {
    if (!held.isEmpty() || host.files().keepalived(host.node()).vrrp().runs()) {
      return false;
    }
    tracks.enableOnly(Set.of());
    advertisements.close();
    hearing.close();
    filters.forEach(filter -> filter.ensure(Map.of()));
    return true;
  }
}
