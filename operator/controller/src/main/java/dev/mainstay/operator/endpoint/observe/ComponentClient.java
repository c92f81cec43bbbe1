package dev.mainstay.operator.endpoint.observe;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ControlPlaneComponent;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/** Sends the requests of {@link ComponentWatch}. */
public final class ComponentClient implements ComponentWatch.Source {
  private static final IpAddress LOOPBACK = IpAddress.of("127.0.0.1");
  private static final int MOST_BYTES = 4096;

  private final Map<ControlPlaneComponent, List<Handshake>> targets =
      new EnumMap<>(ControlPlaneComponent.class);
  private final Fetcher fetcher;
  private final int pagePort;

  /**
   * Sends nothing yet.
   *
   * @param host address of this node. Some sites bind the components to it, to read their metrics
   * @param threads one virtual thread per task
   */
  public ComponentClient(
      Map<ControlPlaneComponent, Integer> ports,
      IpAddress host,
      Fetcher fetcher,
      int pagePort,
      ExecutorService threads) {
    this.fetcher = fetcher;
    this.pagePort = pagePort;
    ports.forEach(
        (component, port) ->
            targets.put(
                component,
                Stream.of(LOOPBACK, host)
                    .distinct()
                    .map(at -> new Handshake(at.socket(port), threads))
                    .toList()));
  }

  @Override
  public boolean answers(ControlPlaneComponent component) {
    return targets.getOrDefault(component, List.of()).stream()
        .anyMatch(target -> target.attempt(ComponentClient::askHealth) == PortCheck.Result.OPEN);
  }

  /** Like the kubelet, it sends no credentials, and accepts the self-signed certificate. */
  private static void askHealth(SSLSocket socket) throws IOException {
    String request = "GET /healthz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    socket.getOutputStream().write(request.getBytes(US_ASCII));
    String answer = new String(socket.getInputStream().readNBytes(MOST_BYTES), US_ASCII);
    if (!answer.startsWith("HTTP/1.1 200 ")) {
      throw new IOException("/healthz did not answer with status 200");
    }
  }

  @Override
  public Optional<ComponentWatch.Page> pageAt(IpAddress node) {
    return fetcher
        .text(node, pagePort, ComponentWatch.PATH)
        .flatMap(text -> fetcher.parsed(text, ComponentWatch.Page.class));
  }
}
