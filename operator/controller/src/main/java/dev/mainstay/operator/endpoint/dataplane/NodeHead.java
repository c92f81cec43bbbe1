package dev.mainstay.operator.endpoint.dataplane;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.name;
import static dev.mainstay.operator.protocol.config.ConfigWord.port;
import static dev.mainstay.operator.protocol.config.ConfigWord.tenths;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.Map;
import java.util.function.LongFunction;

/** The first lines of a node's configuration, which its agent reads. */
public final class NodeHead {
  private static final String GENERATION = " generation=";

  /** Begins a line for an address that stays on the node until a kube-vip has it. */
  public static final String KEEP = "# mainstay keep";

  private NodeHead() {}

  /**
   * Writes the lines.
   *
   * @param generation rises with each change; the agent reports the one that it runs
   * @param takeoverMillis time until another node certainly has the addresses of a dead one
   */
  public static void write(
      ConfigWriter file, EndpointPlan plan, String node, long generation, int takeoverMillis) {
    file.line(
        word("# mainstay"),
        joined(word("endpoint="), name(plan.endpoint())),
        joined(word("node="), name(node)),
        joined(word("generation="), whole(generation)));
    file.line(word("# mainstay takeover"), joined(word("seconds="), tenths(takeoverMillis)));
    ClientPort.of(plan)
        .redirectedPort()
        .ifPresent(
            port -> file.line(word("# mainstay redirect"), joined(word("port="), port(port))));
    int apiPort =
        plan.backends().stream()
            .mapToInt(EndpointPlan.Backend::port)
            .findFirst()
            .orElse(plan.port());
    file.line(
        word("# mainstay clients"),
        joined(word("port="), port(plan.port())),
        joined(word("api-port="), port(apiPort)));
    AddressLifetime.write(file, plan);
  }

  /** Whether a configuration, or a line of it, has this virtual IP. */
  public static boolean names(String text, IpAddress address) {
    return text.contains(" address=" + address + "/");
  }

  /** Whether keepalived moves the addresses, according to a node's configuration. */
  public static boolean runsVrrp(String text) {
    return text.contains("\nvrrp_instance ");
  }

  /** Whether keepalived moves this address, according to a node's configuration. */
  public static boolean runsVrrp(String text, IpAddress address) {
    return text.contains("\nvrrp_instance " + address + " ");
  }

  /** Whether the node has to answer for the address until a kube-vip has it. */
  public static boolean keeps(String text, IpAddress address) {
    return text.lines().anyMatch(line -> line.startsWith(KEEP) && names(line, address));
  }

  /** The same for any node and any address. */
  public static boolean keepsAny(Map<String, String> texts) {
    return texts.values().stream().anyMatch(text -> text.contains(KEEP));
  }

  /**
   * Renders a new text, or returns the written one if only its generation would change. The agent
   * would apply it without a reason.
   */
  public static String newest(String written, long generation, LongFunction<String> render) {
    String kept = render.apply(generationOf(written));
    return kept.equals(written) ? written : render.apply(generation);
  }

  private static long generationOf(String file) {
    int at = file.indexOf(GENERATION);
    if (at < 0) {
      return 0;
    }
    int end = file.indexOf('\n', at);
    String digits = file.substring(at + GENERATION.length(), end < 0 ? file.length() : end);
    try {
      return Long.parseLong(digits.strip());
    } catch (NumberFormatException e) {
      return 0; // edited by hand; it differs from ours, so it is written again
    }
  }
}
