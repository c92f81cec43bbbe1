package dev.mainstay.operator.agent.pages;

import dev.mainstay.operator.protocol.http.Page;
import dev.mainstay.operator.protocol.http.Pages;
import dev.mainstay.operator.protocol.http.Request;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The pages of one node. Only clients on the node itself and clients with the token may read status
 * and metrics.
 */
public final class NodePages implements Pages {

  private final String node;
  private final Supplier<String> metrics;
  private final Supplier<Page> loadBalancerA;
  private final Supplier<Page> loadBalancerB;
  private final Function<IpAddress, Optional<String>> clients;
  private final BiFunction<IpAddress, Boolean, Optional<String>> witness;
  private volatile Content content = new Content("", 0, List.of());

  /**
   * What the pages show.
   *
   * @param status the node's report as JSON; empty before the first one
   * @param backends API servers that work
   * @param digests SHA-256 of the accepted tokens, in lower-case hexadecimal
   */
  public record Content(String status, int backends, List<String> digests) {
    public Content {
      digests = List.copyOf(digests);
    }
  }

  /**
   * Creates the pages.
   *
   * @param metrics of the agent itself
   * @param loadBalancerA metrics of that load balancer, which serves them only on this node
   * @param loadBalancerB the same for the other one
   * @param clients this node's client connections for the asking address; empty for a stranger
   * @param witness likewise what it sees of its peers, padded or not
   */
  public NodePages(
      String node,
      Supplier<String> metrics,
      Supplier<Page> loadBalancerA,
      Supplier<Page> loadBalancerB,
      Function<IpAddress, Optional<String>> clients,
      BiFunction<IpAddress, Boolean, Optional<String>> witness) {
    this.witness = witness;
    this.clients = clients;
    this.node = node;
    this.metrics = metrics;
    this.loadBalancerA = loadBalancerA;
    this.loadBalancerB = loadBalancerB;
  }

  public void show(Content next) {
    content = next;
  }

  @Override
  public Page answer(Request request, IpAddress source) {
    return switch (request.path()) {
      case "/healthz" -> Page.text(200, "ok\n");
      case "/whoami" -> Page.text(200, node + "\n");
      case "/backends" ->
          content.backends() > 0
              ? Page.text(200, content.backends() + "\n")
              : Page.text(503, "no ready API server\n");
      case "/status", "/metrics", "/metrics/lb-a", "/metrics/lb-b" ->
          Tokens.admit(request, source, content.digests())
              ? guarded(request.path())
              : Tokens.NEEDED;
      case "/clients" -> forAgents(request, () -> clients.apply(source));
      case "/witness" ->
          forAgents(request, () -> witness.apply(source, !request.query().isEmpty()));
      default -> Page.text(404, "not found\n");
    };
  }

  /**
   * Another node proves itself by its address, and by a digest of a token. Without the Secret the
   * address has to do, because a failover must not depend on the API.
   */
  private Page forAgents(Request request, Supplier<Optional<String>> page) {
    boolean agent = Tokens.admitAgent(request.authorization(), content.digests());
    return (agent ? page.get() : Optional.<String>empty())
        .map(list -> Page.text(200, list))
        .orElseGet(() -> Page.text(403, "only for the other nodes of this endpoint\n"));
  }

  private Page guarded(String path) {
    return switch (path) {
      case "/metrics" -> Page.text(200, metrics.get());
      case "/metrics/lb-a" -> loadBalancerA.get();
      case "/metrics/lb-b" -> loadBalancerB.get();
      default ->
          !content.status().isEmpty()
              ? new Page(
                  200, "application/json", "Cache-Control: no-store\r\n", content.status() + "\n")
              : Page.text(503, "no status from the agent yet\n");
    };
  }
}
