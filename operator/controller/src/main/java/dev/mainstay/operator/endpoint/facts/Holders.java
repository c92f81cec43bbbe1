package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.HolderObservation;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.endpoint.observe.PortCheck;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The holder of each virtual IP of an endpoint, and whether it is certain. Pure.
 *
 * @param answers by virtual IP, the node that answers this replica; without addresses that were not
 *     probed recently
 * @param own what this replica sees of the selected nodes
 * @param reporting selected nodes that reported recently
 * @param views of all replicas together, one for each virtual IP in the order of the spec
 * @param replicas nodes of all replicas that answered recently, including this replica, except
 *     nodes with a partial failure
 * @param dead virtual IPs that have not answered this replica for a while, so that the node that
 *     answered last does not count any more
 * @param ports by virtual IP, by node of a replica, what it found on the clients' port
 */
public record Holders(
    Map<IpAddress, AddressView> answers,
    HolderObservation own,
    Set<String> reporting,
    List<HolderViews> views,
    Set<String> replicas,
    Set<IpAddress> dead,
    Map<IpAddress, Map<String, PortCheck>> ports) {
  /** Longer than every planned move. */
  static final Duration DEAD = Duration.ofSeconds(10);

  /**
   * Combines the observations of all replicas.
   *
   * @param addresses virtual IPs that one node should hold, in the order of the spec
   * @param nodes names of the selected nodes
   * @param self node of this replica
   * @param peers by node of another replica, its observations; it may reach a node that this
   *     replica cannot reach
   * @param leases by virtual IP, the node that has its Lease; empty if keepalived decides who holds
   *     an address
   */
  public static Holders of(
      List<IpAddress> addresses,
      Set<String> nodes,
      EndpointView view,
      Instant now,
      String self,
      Map<String, HolderObservation> peers,
      Map<IpAddress, String> leases) {
    Map<IpAddress, AddressView> probes = new TreeMap<>();
    view.addresses()
        .forEach(
            (address, seen) -> {
              if (addresses.contains(address) && seen.lastAttempt() != null && !seen.stuck(now)) {
                probes.put(address, seen);
              }
            });
    HolderObservation observation = view.holders(now);
    PartialFailures broken = view.partialFailures(now);
    Map<String, HolderObservation> all = new TreeMap<>(peers);
    all.keySet().removeIf(broken::contains);
    var observer = new BrokenObserver(self, observation, Map.copyOf(all), now);
    Map<IpAddress, AddressView> answers =
        broken.contains(self) ? observer.corrected(probes) : probes;
    HolderObservation own =
        new HolderObservation(
            EndpointView.answers(answers),
            among(nodes, addresses, observation.claims()),
            among(nodes, addresses, observation.kernels()),
            among(nodes, observation.heard()),
            observation.clientPorts());
    all.put(self, broken.contains(self) ? observer.contribution(own) : own);
    Set<String> replicas = new TreeSet<>(all.keySet());
    replicas.removeIf(broken::contains);
    boolean leased = !leases.isEmpty();
    if (leased) {
      own = own.withClaims(claims(leases, own.heard()));
      all.replaceAll((replica, seen) -> seen.withClaims(Map.of()));
      all.put(self, own);
    }
    return new Holders(
        answers,
        own,
        EndpointFacts.reports(nodes, view, now).keySet(),
        addresses.stream().map(address -> HolderViews.of(address, all, leased)).toList(),
        replicas,
        dead(answers, now),
        ports(all));
  }

  private static Map<IpAddress, Map<String, PortCheck>> ports(
      Map<String, HolderObservation> observations) {
    Map<IpAddress, Map<String, PortCheck>> ports = new TreeMap<>();
    observations.forEach(
        (replica, observation) ->
            observation
                .clientPorts()
                .forEach(
                    (address, check) ->
                        ports.computeIfAbsent(address, a -> new TreeMap<>()).put(replica, check)));
    return ports;
  }

  private static Set<IpAddress> dead(Map<IpAddress, AddressView> answers, Instant now) {
    Set<IpAddress> dead = new TreeSet<>();
    answers.forEach(
        (address, seen) -> {
          Instant since = seen.downSince();
          if (since != null && Duration.between(since, now).compareTo(DEAD) >= 0) {
            dead.add(address);
          }
        });
    return dead;
  }

  /** The Lease of a dead node names it for a while, although nobody has the address. */
  private static Map<IpAddress, Set<String>> claims(
      Map<IpAddress, String> leases, Set<String> heard) {
    Map<IpAddress, Set<String>> claims = new TreeMap<>();
    leases.forEach(
        (address, node) -> {
          if (heard.contains(node)) {
            claims.put(address, Set.of(node));
          }
        });
    return claims;
  }

  private static Map<IpAddress, Set<String>> among(
      Set<String> nodes, List<IpAddress> addresses, Map<IpAddress, Set<String>> seen) {
    Map<IpAddress, Set<String>> ours = new TreeMap<>();
    addresses.forEach(a -> ours.put(a, among(nodes, seen.getOrDefault(a, Set.of()))));
    return ours;
  }

  private static Set<String> among(Set<String> nodes, Set<String> seen) {
    Set<String> ours = new TreeSet<>(seen);
    ours.retainAll(nodes);
    return ours;
  }

  /** Whether a virtual IP has not answered this replica's last probe. */
  public boolean anySilent() {
    return answers.values().stream().anyMatch(answer -> !answer.answering());
  }

  /** Nodes that hold any virtual IP, as far as this replica sees. */
  public Set<String> nodes() {
    Set<String> all = new TreeSet<>();
    nodesByAddress().values().forEach(all::addAll);
    return all;
  }

  /**
   * Nodes that have a virtual IP which no other node has. The answers may name the holder before a
   * move for another second, so the kernels count if they know better.
   */
  public Set<String> soleNodes() {
    Set<String> sole = new TreeSet<>();
    nodesByAddress()
        .forEach(
            (address, nodes) -> {
              Set<String> kernels = own.kernels().getOrDefault(address, Set.of());
              if (!kernels.isEmpty()) {
                nodes.removeIf(node -> reporting.contains(node) && !kernels.contains(node));
              }
              if (nodes.size() == 1) {
                sole.addAll(nodes);
              }
            });
    return sole;
  }

  private Map<IpAddress, Set<String>> nodesByAddress() {
    Map<IpAddress, Set<String>> all = new TreeMap<>();
    own.kernels().forEach((address, nodes) -> all.put(address, new TreeSet<>(nodes)));
    answers.forEach(
        (address, answer) -> {
          String holder = answer.holder();
          if (holder != null && !dead.contains(address)) {
            all.computeIfAbsent(address, a -> new TreeSet<>()).add(holder);
          }
        });
    return all;
  }

  /** By virtual IP, the node that keepalived, kernel and network agree on; empty if they do not. */
  public Map<IpAddress, Optional<String>> agreed() {
    Map<IpAddress, Optional<String>> holders = new TreeMap<>();
    views.forEach(view -> holders.put(view.address(), agreed(view.address())));
    return holders;
  }

  private Optional<String> agreed(IpAddress address) {
    Set<String> kernel = own.kernels().getOrDefault(address, Set.of());
    String named = own.answers().get(address);
    if (kernel.isEmpty()) {
      // A node that is no longer selected is not polled, but it may still answer.
      return Optional.ofNullable(named).filter(node -> !reporting.contains(node));
    }
    String only = kernel.iterator().next();
    boolean agreed =
        kernel.size() == 1
            && (named == null || named.equals(only))
            && own.claims().getOrDefault(address, Set.of()).contains(only);
    return agreed ? Optional.of(only) : Optional.empty();
  }

  /** By virtual IP that several kernels have, the nodes of these kernels. */
  public Map<IpAddress, Set<String>> inSeveralKernels() {
    Map<IpAddress, Set<String>> found = new TreeMap<>(own.kernels());
    found.values().removeIf(nodes -> nodes.size() < 2);
    return found;
  }

  /**
   * By virtual IP for which a single source names several nodes, all nodes that any source names.
   */
  public Map<IpAddress, Set<String>> contested() {
    return views.stream()
        .filter(HolderViews::severalHolders)
        .collect(Collectors.toMap(HolderViews::address, HolderViews::named));
  }

  /**
   * Why it is not certain that exactly one node holds each virtual IP; empty if it is. The message
   * names the address, what each source says and, where there is one, the remedy.
   */
  public Optional<ConditionResult> doubt() {
    return doubt(views);
  }

  /** The same for some of the virtual IPs. */
  public Optional<ConditionResult> doubt(Predicate<IpAddress> addresses) {
    return doubt(views.stream().filter(view -> addresses.test(view.address())).toList());
  }

  static Optional<ConditionResult> doubt(List<HolderViews> views) {
    return views.stream()
        .filter(HolderViews::severalHolders)
        .findFirst()
        .or(() -> views.stream().filter(view -> view.named().isEmpty()).findFirst())
        .or(() -> views.stream().filter(HolderViews::sidesDisagree).findFirst())
        .map(Holders::doubt);
  }

  private static ConditionResult doubt(HolderViews view) {
    if (view.severalHolders()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.SEVERAL_HOLDERS,
          "Virtual IP %s: %s. %s"
              .formatted(
                  view.address(),
                  view.text(),
                  view.leased()
                      ? "Delete the kube-vip pods of the nodes that the Lease does not name."
                      : "Check that VRRP (IP protocol 112) passes between these nodes."));
    }
    return view.named().isEmpty()
        ? new ConditionResult(
            ConditionStatus.FALSE,
            EndpointReason.NO_HOLDER,
            ("No node is known to hold virtual IP %s. A node whose agent does not report"
                    + " may still hold it.")
                .formatted(view.address()))
        : new ConditionResult(
            ConditionStatus.FALSE,
            EndpointReason.VIEWS_DISAGREE,
            "Virtual IP %s: %s.".formatted(view.address(), view.text()));
  }

  /**
   * By virtual IP that answers only on its own holder, the replicas on other nodes, which get no
   * answer. A replica on the holder gets an answer from its own kernel even if the network fails,
   * so its answer does not prove that clients can reach the address.
   */
  public Map<IpAddress, Set<String>> oneSided() {
    return oneSided(views, replicas);
  }

  static Map<IpAddress, Set<String>> oneSided(
      List<HolderViews> views, Collection<String> replicas) {
    Map<IpAddress, Set<String>> from = new TreeMap<>();
    for (HolderViews view : views) {
      Set<String> elsewhere = new TreeSet<>(replicas);
      elsewhere.removeAll(view.network().values());
      boolean answered = elsewhere.stream().anyMatch(view.network()::containsKey);
      if (!view.network().isEmpty() && !elsewhere.isEmpty() && !answered) {
        from.put(view.address(), elsewhere);
      }
    }
    return from;
  }
}
