package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolReport.Address;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import dev.mainstay.operator.protocol.pool.ServicePort;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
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
  private final PoolKeepalived keepalived;
  private final ProblemLog problems;

  private Set<IpAddress> held = Set.of();
  private String watched = "";
  private String reported = "";
  private boolean hurries;

  /**
   * Creates the agent.
   *
   * @param root folder in which it finds all its files; {@code /} except in tests
   * @param sources tells keepalived whether the node has its source addresses
   */
  PoolAgent(PoolHost host, Path root, Arp arp, ProxyWatch proxy, Consumer<List<Link>> sources)
      throws IOException {
    this.host = host;
    this.ipvsInterface = root.resolve("sys/class/net").resolve(Interfaces.IPVS).toFile();
    this.proxy = proxy;
    this.sources = sources;
    this.tracks = new TrackFiles(host);
    this.loader = new PoolLoader(host, tracks, offered(root).resolve(PoolConfig.KEY));
    this.arp = new ArpCheck(arp, host.time());
    this.filters = Stream.of(Family.values()).map(family -> new PortFilter(host, family)).toList();
    this.strays = new Strays(host);
    this.keepalived = new PoolKeepalived(host, loader);
    this.problems = new ProblemLog(host::log);
    this.held = Interfaces.held(host.node().links(), loader.duties(), tracks.released());
  }

  /** The volume of the pool's ConfigMap. */
  static Path offered(Path root) {
    return root.resolve("etc/mainstay/pool");
  }

  /** Whether the last round has left something that cannot wait for a second. */
  boolean hurries() {
    return hurries;
  }

  /** Everything that is done once a second, and whenever something changes. */
  PoolReport round() {
    loader.load();
    List<AssignedAddress> duties = loader.duties();
    if (!loader.hash().equals(watched)) {
      watched = loader.hash();
      proxy.watch(duties);
      arp.watch(duties);
    }
    List<Link> links = host.node().links();
    if (links.isEmpty()) {
      throw new IllegalStateException("the node's interfaces cannot be read");
    }
    Set<IpAddress> before = new HashSet<>(held);
    before.addAll(tracks.released());
    held = Interfaces.held(links, duties, before);
    sources.accept(links);
    keepalived.next(!duties.isEmpty(), !held.isEmpty());

    strays.remove(held, duties, links);
    arp.collect();
    boolean ipvs = ipvsInterface.exists();
    List<Eligibility> standings = duties.stream().map(duty -> standing(duty, links, ipvs)).toList();
    release(standings);
    arp.ask(
        standings.stream()
            .filter(Eligibility::needsArpCheck)
            .sorted(Comparator.comparingInt(Eligibility::urgency))
            .map(Eligibility::duty)
            .toList(),
        links);

    hurries =
        arp.awaitsReplies()
            || standings.stream().anyMatch(Eligibility::waitsForTurn)
            || keepalived.awaitsTurn()
            || (!held.isEmpty() && !keepalived.works());
    // The operator gives addresses out when it sees the hash, so foreign ones must be known by
    // then.
    if (keepalived.isCurrent() && !arp.isExploring()) {
      reported = loader.hash();
    }
    return new PoolReport(
        host.name(), reported, problem(), ipvs, Interfaces.own(links, held), entries(standings));
  }

  private Eligibility standing(AssignedAddress duty, List<Link> links, boolean ipvs) {
    long now = host.time().millis();
    boolean released = tracks.released().contains(duty.address());
    State fitness = Fitness.of(duty, released, proxy.results(), now);
    return new Eligibility(
        duty, released, duty.link(links), ipvs, fitness, arp.of(duty.address()), now);
  }

  /** The filter has an address before keepalived may take it, and until the kernel has lost it. */
  private void release(List<Eligibility> standings) {
    Set<IpAddress> wanted = new HashSet<>();
    Map<IpAddress, List<ServicePort>> open = new HashMap<>();
    held.forEach(address -> open.put(address, List.of()));
    tracks.released().forEach(address -> open.put(address, List.of()));
    for (Eligibility standing : standings) {
      IpAddress address = standing.duty().address();
      if (standing.releases() && keepalived.followsFiles()) {
        wanted.add(address);
      }
      if (wanted.contains(address) || open.containsKey(address)) {
        open.put(address, standing.duty().use().map(Use::ports).orElse(List.of()));
      }
    }
    filters.forEach(filter -> filter.ensure(open));
    wanted.removeIf(address -> filters.stream().noneMatch(filter -> filter.covers(address)));
    tracks.releaseOnly(wanted);
  }

  private List<Address> entries(List<Eligibility> standings) {
    List<Address> entries = new ArrayList<>();
    held.forEach(address -> entries.add(new Address(address, State.HOLDS, "")));
    for (Eligibility standing : standings) {
      IpAddress address = standing.duty().address();
      if (!held.contains(address)) {
        boolean ready = keepalived.works() && tracks.released().contains(address);
        standing.entry(ready).ifPresent(entries::add);
      }
    }
    return entries;
  }

  private String problem() {
    String problem =
        Stream.concat(
                Stream.of(loader.problem(), keepalived.problem(), arp.problem()),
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
    tracks.releaseOnly(Set.of());
    filters.forEach(filter -> filter.ensure(Map.of()));
    return true;
  }
}
