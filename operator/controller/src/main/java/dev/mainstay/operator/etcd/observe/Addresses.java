package dev.mainstay.operator.etcd.observe;

import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.Urls;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.Hosts;
import dev.mainstay.operator.etcd.quorum.Membership;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The addresses to ask in a round: the nodes or the endpoints, and the addresses in etcd's own
 * member list.
 *
 * <p>The member list alone would not be enough. It may contain only members that are gone, and then
 * no address would ever answer again. The nodes alone would not be enough either, because etcd may
 * listen on another address than the InternalIP. Then the member on this replica's own node tells
 * the list on loopback, or any member at the IPv6 address of its dual-stack node.
 */
final class Addresses {
  private static final int MAX = 32;

  private Addresses() {}

  /**
   * The URLs to ask, by host. Nodes and endpoints come first. {@code last}: the answers of the
   * previous round.
   */
  static Map<String, URI> of(EtcdTargets targets, Membership known, List<Answer> last) {
    Map<String, URI> byHost = new LinkedHashMap<>();
    targets.endpoints().forEach(url -> put(byHost, Urls.host(url), url));
    Set<String> elsewhere = answeringElsewhere(targets, known, last);
    Stream<String> nodes =
        targets.nodes().stream().filter(n -> !elsewhere.contains(n.name())).map(NodeFact::address);
    Stream.concat(nodes, fallbacks(targets, last).stream())
        .forEach(
            host ->
                Urls.of("https", host, targets.clientPort()).ifPresent(u -> put(byHost, host, u)));
    // An endpoint is often the DNS name of an address in the member list. Such a member is asked
    // only once.
    Set<Long> covered =
        last.stream()
            .filter(a -> targets.endpoints().stream().anyMatch(u -> Urls.host(u).equals(a.host())))
            .map(Answer::memberId)
            .collect(Collectors.toSet());
    for (Member member : known.members()) {
      if (covered.contains(member.id())) {
        continue;
      }
      for (String text : member.clientUrls()) {
        Urls.host(text)
            .filter(host -> text.startsWith("https://") && !Hosts.isLoopback(host))
            .ifPresent(
                host -> Urls.of("https", host, port(text)).ifPresent(u -> put(byHost, host, u)));
      }
    }
    return byHost;
  }

  /**
   * Names of the nodes whose member answered at an address from the member list, while nothing did
   * at the node's own. Asking there again would delay every round if a firewall drops the packets.
   */
  private static Set<String> answeringElsewhere(
      EtcdTargets targets, Membership known, List<Answer> last) {
    List<Answer> heard = last.stream().filter(Addresses::fromNetwork).toList();
    return known.members().stream()
        .filter(member -> heard.stream().anyMatch(a -> a.memberId() == member.id()))
        .flatMap(member -> Hosts.nodeOf(member, Set.of(), targets.nodes().stream()).stream())
        .filter(node -> heard.stream().noneMatch(a -> a.host().equals(node.address())))
        .map(NodeFact::name)
        .collect(Collectors.toSet());
  }

  /** Asked only while no member of a stacked etcd answers anywhere else. */
  private static List<String> fallbacks(EtcdTargets targets, List<Answer> last) {
    if (targets.nodes().isEmpty()
        || last.isEmpty()
        || last.stream().anyMatch(Addresses::fromNetwork)) {
      return List.of();
    }
    // If IPv6 comes first, etcd listens on ::1 and the node's IPv6 address, and on no IPv4 address.
    List<String> ipv6 =
        targets.nodes().stream()
            .flatMap(node -> node.addresses().stream().filter(Hosts::isIpv6).limit(1))
            .toList();
    return ipv6.isEmpty()
        ? Urls.LOOPBACK.subList(0, 1)
        : Stream.concat(Urls.LOOPBACK.stream(), ipv6.stream()).toList();
  }

  private static boolean fromNetwork(Answer answer) {
    return answer.memberId() != 0 && !Urls.LOOPBACK.contains(answer.host());
  }

  private static void put(Map<String, URI> byHost, String host, URI url) {
    if (byHost.size() < MAX) {
      byHost.putIfAbsent(host, url);
    }
  }

  private static int port(String url) {
    int port = URI.create(url).getPort();
    return port == -1 ? 2379 : port;
  }
}
