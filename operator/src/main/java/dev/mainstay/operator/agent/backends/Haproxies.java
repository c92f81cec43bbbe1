package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.Machine;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Talks to the two HAProxy processes on their health ports. Safe for concurrent use. */
public final class Haproxies implements LoadBalancers {
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);
  private static final int LONGEST_ANSWER = 1024;

  /** HAProxy takes commands only from a privileged port. NFS clients use those from 665 on. */
  private static final int FIRST_SOURCE_PORT = 600;

  private static final int LAST_SOURCE_PORT = 664;

  private final Machine machine;
  private final List<Integer> ports;

  public Haproxies(Machine machine) {
    this.machine = machine;
    this.ports = List.of(machine.slot().healthPortA(), machine.slot().healthPortB());
  }

  @Override
  public List<Backend> backends() {
    return ports.stream()
        .flatMap(port -> machine.node().page(port, "/servers", TIMEOUT).stream())
        .flatMap(page -> Backend.parse(page).stream())
        .distinct()
        .toList();
  }

  @Override
  public String check(Backend backend) {
    // The first one may be stopping, or may not know the server yet.
    return ports.stream()
        .filter(port -> knows(port, backend))
        .findFirst()
        .map(
            port ->
                machine.node().ask("127.0.0.1", port, "/check/" + backend.name(), CHECK_TIMEOUT))
        .orElse("");
  }

  private boolean knows(int port, Backend backend) {
    return Backend.parse(machine.node().page(port, "/servers", TIMEOUT).orElse(""))
        .contains(backend);
  }

  @Override
  public void markDown(Backend backend) {
    command("hdown", "apiservers", backend);
  }

  @Override
  public void markUp(Backend backend) {
    command("hrunn", "apiservers", backend);
  }

  @Override
  public void endConnections(Backend backend) {
    command("shutdown", "apiservers", backend);
    command("shutdown", "last-resort", backend);
  }

  private void command(String action, String proxy, Backend backend) {
    String form = "b=%s&s=%s&action=%s".formatted(proxy, backend.name(), action);
    for (int port : ports) {
      try {
        if (!post(port, form).contains(";st=DONE")) {
          throw new IOException("it does not know the command or the server");
        }
      } catch (IOException e) {
        machine
            .log()
            .accept("the load balancer on port %d did not take %s: %s".formatted(port, form, e));
      }
    }
  }

  private static String post(int port, String form) throws IOException {
    String request =
        "POST /admin HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s".formatted(form.length(), form);
    int millis = Math.toIntExact(TIMEOUT.toMillis());
    for (int source = FIRST_SOURCE_PORT; ; source++) {
      try (var socket = new Socket(Proxy.NO_PROXY)) {
        socket.setSoLinger(true, 0); // TIME_WAIT would use the few ports up
        socket.setSoTimeout(millis);
        socket.bind(new InetSocketAddress(LOOPBACK, source));
        socket.connect(new InetSocketAddress(LOOPBACK, port), millis);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return new String(
            socket.getInputStream().readNBytes(LONGEST_ANSWER), StandardCharsets.US_ASCII);
      } catch (BindException e) {
        if (source == LAST_SOURCE_PORT) {
          throw e;
        }
      }
    }
  }
}
