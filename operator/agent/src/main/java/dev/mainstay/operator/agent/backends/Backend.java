package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An API server. {@code name}: of its node, and of its entry in the load balancers. */
public record Backend(String name, IpAddress host, int port) {
  private static final int HIGHEST_PORT = 65_535;
  private static final Pattern LINE =
      Pattern.compile("([A-Za-z0-9._-]{1,253}) ([0-9a-f.:]{2,45}) (\\d{1,5})");

  /** Reads a load balancer's page {@code /servers}. Lines that name no server are left out. */
  static List<Backend> parse(String page) {
    List<Backend> backends = new ArrayList<>();
    for (String text : page.lines().toList()) {
      Matcher line = LINE.matcher(text);
      int port = line.matches() ? Integer.parseInt(line.group(3)) : -1;
      if (port >= 0 && port <= HIGHEST_PORT) {
        IpAddress.parse(line.group(2))
            .ifPresent(host -> backends.add(new Backend(line.group(1), host, port)));
      }
    }
    return List.copyOf(backends);
  }
}
