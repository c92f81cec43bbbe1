package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.SimpleHttpClient;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Talks to the two HAProxy processes on their health ports. Safe for concurrent use. */
public final class Haproxies implements LoadBalancers {
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final int LONGEST_ANSWER = 16 << 10;
  private static final int LONGEST_CHECK_MILLIS = 60_000;
  private static final List<String> PROXIES = List.of("apiservers", "last-resort");

  /** HAProxy takes commands only from a privileged port. NFS clients use those from 665 on. */
  private static final int FIRST_SOURCE_PORT = 600;

  private static final int LAST_SOURCE_PORT = 664;

  private final EndpointAgentContext machine;
  private final List<Integer> ports;
  private final SimpleHttpClient http;

  public Haproxies(EndpointAgentContext machine) {
    this.machine = machine;
    this.http = new SimpleHttpClient(machine.time()::millis, LONGEST_ANSWER, LONGEST_CHECK_MILLIS);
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
  public String check(Backend backend, Duration timeout) {
    for (int port : knowing(backend)) {
      try {
        return http.get(HostSystem.LOOPBACK.socket(port), "/check/" + backend.name(), timeout)
            .text();
      } catch (ConnectException e) {
        // It has just stopped, and the other one can make the check.
      } catch (IOException e) {
        return "";
      }
    }
    return "";
  }

  /** During a roll-out, one of them may be away, or have another address under the same name. */
  private List<Integer> knowing(Backend backend) {
    return ports.stream().filter(port -> knows(port, backend)).toList();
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
  public boolean disable(Backend backend) {
    return inBothProxies("maint", backend);
  }

  @Override
  public boolean drain(Backend backend) {
    String name = backend.name();
    return isTakenByAll(
        servers -> servers.contains(backend),
        port ->
            command(port, "drain", "apiservers", name)
                && command(port, "ready", "last-resort", name)); // it may have been disabled
  }

  @Override
  public boolean allowRoutes(boolean allowed) {
    return isTakenByAll(
        servers -> true, port -> command(port, allowed ? "ready" : "drain", "routes", "allowed"));
  }

  @Override
  public boolean enable(Backend backend) {
    return inBothProxies("ready", backend);
  }

  private boolean inBothProxies(String action, Backend backend) {
    return isTakenByAll(
        servers -> servers.contains(backend),
        port -> PROXIES.stream().allMatch(proxy -> command(port, action, proxy, backend.name())));
  }

  /** One that does not listen has neither state nor clients. One that is frozen has both. */
  private boolean isTakenByAll(Predicate<List<Backend>> concerned, IntPredicate commands) {
    boolean taken = true;
    for (int port : ports) {
      Optional<String> servers = machine.node().page(port, "/servers", TIMEOUT);
      if (servers.isEmpty()) {
        taken &= !machine.node().listens(HostSystem.LOOPBACK, port);
      } else if (concerned.test(Backend.parse(servers.get()))) {
        taken &= commands.test(port);
      }
    }
    return taken;
  }

  @Override
  public boolean endConnections(Backend backend) {
    return inBothProxies("shutdown", backend);
  }

  private void command(String action, String proxy, Backend backend) {
    knowing(backend).forEach(port -> command(port, action, proxy, backend.name()));
  }

  private boolean command(int port, String action, String proxy, String server) {
    String form = "b=%s&s=%s&action=%s".formatted(proxy, server, action);
    try {
      if (!post(port, form).contains(";st=DONE")) {
        throw new IOException("unknown command or server");
      }
      return true;
    } catch (IOException e) {
      machine.log("the load balancer on port %d did not accept %s: %s".formatted(port, form, e));
      return false;
    }
  }

  private String post(int port, String form) throws IOException {
    String request =
        "POST /admin HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s".formatted(form.length(), form);
    for (int source = FIRST_SOURCE_PORT; ; source++) {
      try (var socket = new Socket(Proxy.NO_PROXY)) {
        socket.setSoLinger(true, 0); // TIME_WAIT would use the few ports up
        socket.bind(HostSystem.LOOPBACK.socket(source));
        return http.send(socket, HostSystem.LOOPBACK.socket(port), request, TIMEOUT).text();
      } catch (BindException e) {
        if (source == LAST_SOURCE_PORT) {
          throw e;
        }
      }
    }
  }
}
