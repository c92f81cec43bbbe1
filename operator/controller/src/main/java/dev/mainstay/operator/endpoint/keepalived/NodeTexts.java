package dev.mainstay.operator.endpoint.keepalived;

import dev.mainstay.operator.endpoint.dataplane.NodeHead;
import dev.mainstay.operator.endpoint.facts.FormerOwners;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.Timing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keepalived.conf of each node. */
public final class NodeTexts {
  private static final Pattern ADVERTISEMENT =
      Pattern.compile("^ *advert_int (\\d{1,2})\\.(\\d\\d)$", Pattern.MULTILINE);

  private static final String AWAIT = "# mainstay await";

  private NodeTexts() {}

  /**
   * Renders everything.
   *
   * @param generation of the resource, written into files that change
   * @param written keepalived.conf by node as it is now. A file is kept if only its generation
   *     would change, because keepalived would reload without a reason
   * @param confirmed whether every node that is up runs what is written for it
   */
  public static Map<String, String> of(
      EndpointPlan plan, long generation, Map<String, String> written, boolean confirmed) {
    List<Timing> running = written.values().stream().flatMap(NodeTexts::timingOf).toList();
    Timing timing = plan.timing().next(running, confirmed);
    Map<String, String> texts = new HashMap<>();
    for (String node : plan.candidates()) {
      texts.put(
          node,
          NodeHead.newest(
              written.getOrDefault(node, ""),
              generation,
              g -> KeepalivedRenderer.render(plan, node, g, timing)));
    }
    return texts;
  }

  /**
   * The same files with one more line, for the agent: keepalived starts only when no other program
   * has the virtual IPs any more.
   *
   * @param port on which the program that has them now listens, on every node where it runs
   */
  static Map<String, String> awaiting(Map<String, String> texts, int port) {
    Map<String, String> waiting = new HashMap<>();
    texts.forEach(
        (node, text) -> {
          int head = text.indexOf('\n') + 1;
          waiting.put(
              node,
              text.substring(0, head) + AWAIT + " port=" + port + "\n" + text.substring(head));
        });
    return waiting;
  }

  /** Whether a keepalived.conf waits for a kube-vip that is not Mainstay's. */
  public static boolean awaitsStranger(String keepalivedConf) {
    return keepalivedConf.contains("\n" + AWAIT + " port=" + FormerOwners.KUBE_VIP_PORT);
  }

  /**
   * Empty for a file that somebody edited by hand. It differs from ours, so it is written again.
   */
  private static Stream<Timing> timingOf(String file) {
    return ADVERTISEMENT
        .matcher(file)
        .results()
        .map(m -> Integer.parseInt(m.group(1)) * 1000 + Integer.parseInt(m.group(2)) * 10)
        .filter(millis -> millis > 0)
        .map(Timing::new);
  }
}
