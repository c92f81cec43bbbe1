package dev.mainstay.operator.endpoint;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import java.util.List;
import java.util.Optional;

/** The nodes cp-1 to cp-3 with both families, and an endpoint with one virtual IP of each. */
public final class DualStack {
  public static final IpAddress FOUR = IpAddress.of("192.0.2.100");
  public static final IpAddress SIX = IpAddress.of("fd00::100");
  public static final String ADDRESSES =
      "virtualIPs: [{address: 192.0.2.100}, {address: 'fd00::100'}]";

  private DualStack() {}

  public static NodeFacts node(int i) {
    return node(i, "fd00::1" + i, "fd00::1" + i + "/64");
  }

  /**
   * A node with other IPv6 addresses.
   *
   * @param internalIp of IPv6; empty text for none
   * @param addresses of eth0 besides the IPv4 and the link-local one; a ~ marks an unstable one
   */
  public static NodeFacts node(int i, String internalIp, String addresses) {
    List<String> words =
        List.of("192.0.2.1%d/24 fe80::%1$d/64 %s".formatted(i, addresses).split(" "));
    var nic =
        new NodeFacts.Nic(
            "eth0",
            IpPrefix.parseAll(words.stream().map(word -> word.replace("~", "")).toList()),
            words.stream()
                .filter(word -> word.startsWith("~"))
                .map(word -> IpPrefix.of(word.substring(1)).address())
                .toList());
    return new NodeFacts(
        "cp-" + i,
        IpAddress.parseAll(List.of("192.0.2.1" + i, internalIp)),
        false,
        Optional.of(new NodeFacts.AgentFacts(List.of(nic), List.of())));
  }
}
