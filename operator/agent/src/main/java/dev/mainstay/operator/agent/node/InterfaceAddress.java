package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An address that the kernel has.
 *
 * @param prefix null for the near end of a point-to-point link: the length belongs to its peer
 * @param label of an IPv4 address; empty text without one
 */
public record InterfaceAddress(
    String nic, IpAddress address, @Nullable IpPrefix prefix, String label) {
  private static final Pattern LINE = Pattern.compile("\\d+: (\\S+)\\s+inet6? (\\S+) (.*)");
  private static final Pattern LABEL = Pattern.compile("(\\S+:[^\\s\\\\]+)(?:\\\\.*)?$");

  /** Reads the output of {@code ip -o addr show}. */
  public static List<InterfaceAddress> parse(String output) {
    return output.lines().map(InterfaceAddress::line).flatMap(Optional::stream).toList();
  }

  private static Optional<InterfaceAddress> line(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      return Optional.empty();
    }
    // The label stands before the backslash that separates the lifetimes.
    Matcher label = LABEL.matcher(parts.group(3));
    String found = label.find() ? label.group(1) : "";
    Optional<IpPrefix> prefix = IpPrefix.parse(parts.group(2));
    return prefix
        .map(IpPrefix::address)
        .or(() -> IpAddress.parse(parts.group(2)))
        .map(ip -> new InterfaceAddress(parts.group(1), ip, prefix.orElse(null), found));
  }

  /** Whether this is the virtual IP as keepalived and kube-vip add it. */
  public boolean is(Vip vip) {
    return nic.equals(vip.nic()) && vip.address().hostPrefix().equals(prefix);
  }

  /** As the command ip needs it to remove the address. */
  public String text() {
    return prefix == null ? address.toString() : prefix.toString();
  }
}
