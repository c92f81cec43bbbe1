package dev.mainstay.operator.protocol.config;

import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.config.NodeConfigReader.Line;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Changes a keepalived.conf for a planned switchover. Only a few lines of the running configuration
 * are changed, and everything else stays the same. Each old line is kept as a comment next to the
 * new one, so the change can be reverted without rendering. A newly rendered configuration may lack
 * a peer that still runs. It is not read and written again either, because another version may have
 * written it, with other lines.
 *
 * <p>A configuration that is changed already is returned as it is.
 */
public final class SwitchoverText {
  private static final int TOP = Vrrp.TOP_PRIORITY;
  private static final String INSTANCE = "# mainstay instance ";
  private static final String TAKE = "# mainstay take ";
  private static final String PRIORITY = "priority ";
  private static final String NOPREEMPT = "nopreempt";

  /**
   * This line delays preemption. It is removed, because the target has to take over while it still
   * has the announced address.
   */
  private static final String DELAY = "preempt_delay ";

  private static final String KEPT = "# ";

  private SwitchoverText() {}

  /**
   * The configuration of the target: top priority, the right to preempt, and a line that makes its
   * agent add the address and announce it before keepalived takes it over.
   */
  public static String taking(String text, Collection<IpAddress> addresses) {
    return changed(
        text,
        addresses,
        line ->
            line.strip().startsWith(PRIORITY)
                ? List.of(kept(line), indent(line) + PRIORITY + TOP)
                : List.of(holdsBack(line.strip()) ? kept(line) : line),
        line -> List.of(line, TAKE + line.substring(INSTANCE.length())));
  }

  /**
   * The configuration of the holder, with a priority below the top one. Most configurations need no
   * change.
   */
  public static String giving(String text, Collection<IpAddress> addresses) {
    return changed(
        text,
        addresses,
        line ->
            line.strip().equals(PRIORITY + TOP)
                ? List.of(kept(line), indent(line) + PRIORITY + (TOP - 1))
                : List.of(line),
        List::of);
  }

  /** The configuration as it was before a switchover changed it. */
  public static String settled(String text) {
    List<String> lines = new ArrayList<>();
    boolean replaced = false;
    for (String line : text.lines().toList()) {
      String plain = line.strip();
      boolean keepsPriority = plain.startsWith(KEPT + PRIORITY);
      if (keepsPriority || (plain.startsWith(KEPT) && holdsBack(plain.substring(KEPT.length())))) {
        lines.add(indent(line) + plain.substring(KEPT.length()));
      } else if (!line.startsWith(TAKE) && !(replaced && plain.startsWith(PRIORITY))) {
        lines.add(line);
      }
      replaced = keepsPriority;
    }
    return joined(lines);
  }

  /** Whether this is the configuration of a target. */
  public static boolean takes(String text) {
    return !NodeConfig.read(text).takes().isEmpty();
  }

  private static boolean holdsBack(String line) {
    return line.equals(NOPREEMPT) || line.startsWith(DELAY);
  }

  private interface Change {
    List<String> of(String line);
  }

  private static String changed(
      String text, Collection<IpAddress> addresses, Change inBlock, Change inHead) {
    List<String> lines = new ArrayList<>();
    boolean inside = false;
    for (String line : settled(text).lines().toList()) {
      Line words = Line.of(line);
      if (words.word(0).equals("vrrp_instance")) {
        inside = IpAddress.parse(words.word(1)).filter(addresses::contains).isPresent();
      }
      if (line.startsWith(INSTANCE)
          && words.vip().filter(vip -> addresses.contains(vip.address())).isPresent()) {
        lines.addAll(inHead.of(line));
      } else {
        lines.addAll(inside ? inBlock.of(line) : List.of(line));
      }
    }
    return joined(lines);
  }

  private static String kept(String line) {
    return indent(line) + KEPT + line.strip();
  }

  private static String indent(String line) {
    return line.substring(0, line.length() - line.stripLeading().length());
  }

  private static String joined(List<String> lines) {
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }
}
