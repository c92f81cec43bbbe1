package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads HTTP answers. Another program may listen on the port, so only the expected characters are
 * taken over.
 */
public final class HttpResponses {
  private static final Pattern OK = Pattern.compile("HTTP/1\\.. 200");
  private static final Pattern BACKENDS_UP = Pattern.compile("\"backendsUp\":(\\d{1,6})");
  private static final Pattern CONFIG_HASH =
      Pattern.compile("\"configHash\":\"([A-Za-z0-9]{0,31})");
  private static final Pattern PASSES = Pattern.compile("\"passes\":(\\w+)");
  private static final Pattern UP = Pattern.compile("\"up\":true");
  private static final Pattern DOWN =
      Pattern.compile("\\{\"name\":\"([a-z0-9.-]+)\",\"up\":false}");
  private static final Pattern CHECK_CODE =
      Pattern.compile(
          "haproxy_server_check_code\\{proxy=\"apiservers\",server=\"([a-z0-9.-]+)\"} (\\d{3})\\b");
  private static final Pattern NAME = Pattern.compile("\r\n\r\n([a-z0-9.-]*)");

  private HttpResponses() {}

  /** Whether the answer has the status 200. */
  public static boolean ok(String answer) {
    return OK.matcher(answer).lookingAt();
  }

  /** The content of an answer with the status 200; otherwise empty text. */
  public static String body(String answer) {
    int head = answer.indexOf("\r\n\r\n");
    return ok(answer) && head >= 0 ? answer.substring(head + 4) : "";
  }

  /** The name of the node that answered {@code /whoami}. */
  public static String name(String answer) {
    Matcher name = NAME.matcher(answer);
    return ok(answer) && name.find() ? name.group(1) : "another node";
  }

  /**
   * State of a load balancer.
   *
   * @param page its page {@code /status}; empty if it did not answer
   * @param checks its metrics with the results of the health checks
   */
  public static LoadBalancer loadBalancer(Optional<String> page, String checks) {
    if (page.isEmpty()) {
      return new LoadBalancer(false, 0, "", null, Map.of(), List.of());
    }
    String status = page.get();
    String passes = first(PASSES, status);
    String up = first(BACKENDS_UP, status);
    String hash = first(CONFIG_HASH, status);
    return new LoadBalancer(
        true,
        // HAProxy's own count lacks a drained server, which answers and is used when it is needed.
        Math.max(up == null ? 0 : Integer.parseInt(up), (int) UP.matcher(status).results().count()),
        hash == null ? "" : hash,
        passes == null ? null : passes.equals("true"),
        checkCodes(checks),
        down(status));
  }

  /** What the load balancer answers on {@code /announce}: a server is up, or answers 403. */
  public static boolean allowsRoute(LoadBalancer state) {
    return state.backendsUp() > 0 || state.checkCodes().containsValue(403);
  }

  /** Whether a server is down or answers 401, on a load balancer's page {@code /status}. */
  public static boolean hasUnusualCheck(String status) {
    return status.contains("\"unauthorized\":true") || !down(status).isEmpty();
  }

  /** API servers that are down, on a load balancer's page {@code /status}. */
  public static List<String> down(String status) {
    List<String> names = new ArrayList<>();
    Matcher server = DOWN.matcher(status);
    while (server.find()) {
      names.add(server.group(1));
    }
    return names;
  }

  /** HTTP codes by node, without nodes that answered 200 or not at all. */
  private static Map<String, Integer> checkCodes(String answer) {
    Map<String, Integer> codes = new TreeMap<>();
    Matcher server = CHECK_CODE.matcher(ok(answer) ? answer : "");
    while (server.find()) {
      int code = Integer.parseInt(server.group(2));
      if (code >= 100 && code <= 599 && code != 200) {
        codes.put(server.group(1), code);
      }
    }
    return codes;
  }

  private static @Nullable String first(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.find() ? found.group(1) : null;
  }
}
