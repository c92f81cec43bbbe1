package dev.mainstay.operator.agent.backends;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An API server. {@code name}: of its node, and of its entry in the load balancers. */
public record Backend(String name, InetSocketAddress address) {
  private static final Pattern LINE =
      Pattern.compile("([A-Za-z0-9._-]{1,253}) ([0-9a-f.:]{2,45}) (\\d{1,5})");

  /** Reads a load balancer's page {@code /servers}. Lines that name no server are left out. */
  static List<Backend> parse(String page) {
    List<Backend> backends = new ArrayList<>();
    for (String text : page.lines().toList()) {
      Matcher line = LINE.matcher(text);
      try {
        if (line.matches()) {
          InetAddress host = InetAddress.ofLiteral(line.group(2));
          int port = Integer.parseInt(line.group(3));
          backends.add(new Backend(line.group(1), new InetSocketAddress(host, port)));
        }
      } catch (IllegalArgumentException e) {
        // Another program has the load balancer's port.
      }
    }
    return List.copyOf(backends);
  }
}
