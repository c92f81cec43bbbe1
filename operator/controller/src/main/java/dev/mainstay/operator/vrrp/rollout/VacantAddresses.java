package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The exception to every wait of the rollout: if no machine has a virtual IP, the nodes that can
 * serve get their configuration at once. The waits prevent two holders, and must not leave none.
 *
 * <p>An awaited node may return with its old peers. So these configurations name it as {@linkplain
 * NodeConfig#unaware unaware}, until it reports that it knows the new node, or has left.
 */
public final class VacantAddresses {
  private VacantAddresses() {}

  /** The step that writes the configurations of several nodes at once. */
  public record Take(Set<IpAddress> addresses, Map<String, String> texts)
      implements RolloutStep.Other {
    @Override
    public String text() {
      return "No machine answers for virtual IP %s, so keepalived starts on %s without waiting for the other nodes."
          .formatted(IpAddress.join(", ", addresses), String.join(", ", texts.keySet()));
    }
  }

  /**
   * By virtual IP for which no reporting node has had an answer, the nodes that have asked and
   * reach a ready API server. A node without one may be deaf, so its silence proves nothing.
   *
   * @param reports by node; only fresh ones
   */
  public static Map<IpAddress, Set<String>> in(Map<String, NodeReport> reports) {
    Map<IpAddress, Set<String>> vacant = new TreeMap<>();
    reports.forEach(
        (node, report) -> {
          for (IpAddress address : report.vacant().keySet()) {
            Set<String> witnesses = vacant.computeIfAbsent(address, _ -> new TreeSet<>());
            if (report.backendsUp() > 0) {
              witnesses.add(node);
            }
          }
        });
    vacant
        .keySet()
        .removeIf(address -> reports.values().stream().anyMatch(r -> objects(r, address)));
    return vacant;
  }

  private static boolean objects(NodeReport report, IpAddress address) {
    return !report.vacant().getOrDefault(address, true)
        || report.vrrp(address).filter(vrrp -> vrrp.takesPart() || vrrp.present()).isPresent();
  }

  /** {@code vacant}: as from {@link #in}. */
  public static Optional<RolloutStep> taken(RolloutState s, Map<IpAddress, Set<String>> vacant) {
    // A node that is missing from a restored ConfigMap would stop its keepalived.
    if (!s.managed().isEmpty() || Peers.lostRestored(s).isPresent()) {
      return Optional.empty();
    }
    Set<IpAddress> addresses = new TreeSet<>();
    Map<String, String> texts = new TreeMap<>();
    vacant.forEach(
        (address, nodes) -> {
          for (String node : nodes) {
            EarlyJoins.servedPart(s, node)
                .filter(_ -> s.canServe(node))
                .filter(
                    text -> changesPlace(s.nodeConfigs().of(node), NodeConfig.read(text), address))
                .ifPresent(
                    text -> {
                      addresses.add(address);
                      texts.put(node, text);
                    });
          }
        });
    Set<String> starting = Set.copyOf(texts.keySet());
    texts.replaceAll(
        (node, text) ->
            NodeConfig.read(text).withUnaware(own -> unaware(s, node, own, starting)).text());
    return texts.isEmpty() ? Optional.empty() : Optional.of(new Take(addresses, texts));
  }

  private static boolean changesPlace(NodeConfig written, NodeConfig next, IpAddress address) {
    Function<Vrrp, List<Object>> place = vrrp -> List.of(vrrp.nic(), vrrp.source());
    return next.vrrp(address).isPresent()
        && !next.vrrp(address).map(place).equals(written.vrrp(address).map(place));
  }

  /** The members that have never been told of this source address, or are no longer peers. */
  private static List<IpAddress> unaware(
      RolloutState s, String node, Vrrp own, Set<String> starting) {
    NodeConfig before = s.nodeConfigs().of(node);
    boolean known =
        before.vrrp(own.address()).filter(old -> old.source().equals(own.source())).isPresent();
    List<IpAddress> already = known ? before.unaware(own.address()) : List.of();
    Stream<IpAddress> members =
        s.nodeConfigs().nodes().stream()
            .filter(member -> !starting.contains(member))
            .flatMap(member -> s.nodeConfigs().of(member).vrrp(own.address()).stream())
            .map(Vrrp::source)
            .filter(source -> !source.equals(own.source()))
            .filter(source -> !known || !own.peers().contains(source));
    return Stream.concat(already.stream(), members).distinct().sorted().toList();
  }

  /**
   * The wanted configuration of a node, with the members that are still unaware of it.
   *
   * @param running hash of the configuration by node that is Ready and reports
   */
  public static String stillYielding(
      String node, String wanted, NodeConfigs written, Map<String, String> running) {
    NodeConfig before = written.of(node);
    if (before.unaware().isEmpty()) {
      return wanted;
    }
    return NodeConfig.read(wanted)
        .withUnaware(
            own ->
                before.unaware(own.address()).stream()
                    .filter(source -> !source.equals(own.source()))
                    .filter(source -> isUnaware(source, own, written, running))
                    .toList())
        .text();
  }

  private static boolean isUnaware(
      IpAddress source, Vrrp own, NodeConfigs written, Map<String, String> running) {
    return written.nodes().stream()
        .anyMatch(
            member -> {
              boolean runs = ConfigHash.of(written.text(member)).equals(running.get(member));
              return written
                  .of(member)
                  .vrrp(own.address())
                  .filter(peer -> peer.source().equals(source))
                  .filter(peer -> !runs || !peer.peers().contains(own.source()))
                  .isPresent();
            });
  }
}
