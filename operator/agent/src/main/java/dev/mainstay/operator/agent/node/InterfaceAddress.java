package dev.mainstay.operator.agent.node;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address that the kernel has.
 *
 * @param label of an IPv4 address; empty text without one
 */
public record InterfaceAddress(String nic, String cidr, String label) {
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
    return Optional.of(
        new InterfaceAddress(parts.group(1), parts.group(2), label.find() ? label.group(1) : ""));
  }
}
