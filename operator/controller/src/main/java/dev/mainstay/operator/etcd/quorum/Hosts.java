package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.Urls;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads addresses from the URLs of a member. Other systems write these URLs, so malformed ones are
 * left out.
 */
public final class Hosts {
  private static final Pattern SUFFIX = Pattern.compile("(-[0-9a-f]{8})?");

  private Hosts() {}

  /** The hosts of the member's peer and client URLs, without brackets. */
  static Set<String> of(Member member) {
    return Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
        .flatMap(url -> Urls.host(url).stream())
        .collect(Collectors.toSet());
  }

  /**
   * Whether this is a loopback address. Used on another machine, it leads to that machine itself.
   */
  public static boolean isLoopback(String host) {
    return host.equals("localhost")
        || IpAddress.parse(host).filter(ip -> ip.inet().isLoopbackAddress()).isPresent();
  }

  /** False for a name. */
  public static boolean isIpv6(String host) {
    return IpAddress.parse(host).filter(ip -> ip.family() == Family.IPV6).isPresent();
  }

  /**
   * The URL at which a stacked member answers on its own node. kubeadm, k3s and RKE2 open only the
   * loopback address of the member's family. If its URLs have only names, the nodes tell that.
   */
  public static String localUrl(Member member, List<NodeFact> nodes, int clientPort) {
    Stream<String> own =
        Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
            .flatMap(url -> Urls.host(url).stream());
    Family family =
        Stream.concat(own, nodes.stream().map(NodeFact::address))
            .flatMap(host -> IpAddress.parse(host).stream())
            .map(IpAddress::family)
            .findFirst()
            .orElse(Family.IPV4);
    return "https://" + (family == Family.IPV4 ? "127.0.0.1:" : "[::1]:") + clientPort;
  }

  /**
   * The node that runs a member. An address counts more than a name, because a new machine may have
   * got the name of an old one. Among nodes that share an address, the name decides, and then the
   * order.
   *
   * @param answeredAt hosts at which the member has answered with its id
   */
  public static Optional<NodeFact> nodeOf(
      Member member, Set<String> answeredAt, Stream<NodeFact> nodes) {
    Set<String> hosts =
        Stream.concat(of(member).stream(), answeredAt.stream()).collect(Collectors.toSet());
    Predicate<NodeFact> byAddress = node -> !Collections.disjoint(hosts, node.addresses());
    Predicate<NodeFact> byName = node -> namedAfter(member, node.name());
    return nodes
        .filter(byAddress.or(byName))
        .max(
            Comparator.comparing(byAddress::test)
                .thenComparing(byName::test)
                .thenComparing(node -> node.name().equals(member.name())));
  }

  /** Whether the member tells clients to use this host. */
  static boolean advertises(Member member, String host) {
    return member.clientUrls().stream()
        .flatMap(url -> Urls.host(url).stream())
        .anyMatch(host::equals);
  }

  /** kubeadm gives a member the name of its node. k3s and RKE2 add eight random hex digits. */
  public static boolean namedAfter(Member member, String node) {
    return member.name().startsWith(node)
        && SUFFIX.matcher(member.name().substring(node.length())).matches();
  }
}
