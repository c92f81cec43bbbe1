package dev.mainstay.operator.agent.config;

import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reasons why the agent does not use a new keepalived.conf. The last good one stays in force. */
public final class ConfigRefusals {
  private static final Pattern UNUSUAL = Pattern.compile("[^A-Za-z0-9 ._:/=,()%@+-]");
  private static final Pattern TIME = Pattern.compile("^\\([^)]*\\) *");
  private static final int LONGEST = 200;

  private ConfigRefusals() {}

  /**
   * The text belongs to another node. A new machine may have the name of an old one, or may not
   * have its address yet. Nobody would hear it, it would hear nobody, and it would take the virtual
   * IP. One of its addresses is proof enough: the network of another one may be down, and {@code
   * SourceLoss} keeps keepalived from using that one.
   */
  public static Optional<String> foreign(AgentConfig candidate, String node, List<Link> links) {
    if (!candidate.node().equals(node)) {
      return Optional.of("first line does not name node " + node);
    }
    List<IpAddress> sources =
        candidate.all().vrrp().stream().filter(AgentConfig::hasSource).map(Vrrp::source).toList();
    return links.stream().anyMatch(link -> sources.stream().anyMatch(link::has))
        ? Optional.empty()
        : sources.stream().findFirst().map(source -> source + " is no address of this node");
  }

  /** The reason in the output of {@code keepalived --config-test}. */
  public static String complaint(String output) {
    return output
        .lines()
        .filter(line -> !line.isBlank())
        .filter(line -> !line.contains("Starting ") && !line.contains("Running on"))
        .filter(line -> !line.contains("Configuration file"))
        .findFirst()
        .map(line -> plain(TIME.matcher(line).replaceFirst("")))
        .orElse("keepalived --config-test failed");
  }

  /** One line without characters that could confuse a reader, and not too long. */
  public static String plain(String text) {
    String line = UNUSUAL.matcher(text).replaceAll("_");
    return line.substring(0, Math.min(LONGEST, line.length()));
  }
}
