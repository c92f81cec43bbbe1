package dev.mainstay.operator.agent.pages;

import dev.mainstay.operator.protocol.http.Page;
import dev.mainstay.operator.protocol.http.Pages;
import dev.mainstay.operator.protocol.http.Request;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.pool.PoolReport;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The pages of a pool's agent. */
public final class PoolPages implements Pages {
  private static final int FRESH_MILLIS = 5000;

  private record Content(String status, PeerReport forPeers, List<String> digests, long millis) {}

  private final LongSupplier millis;
  private final Consumer<String> storedHash;
  private volatile Content content = new Content("", new PeerReport("", Map.of()), List.of(), 0);

  /**
   * Creates the pages.
   *
   * @param millis a clock that never jumps
   * @param storedHash gets the hash of the configuration that the operator names in a request
   */
  public PoolPages(LongSupplier millis, Consumer<String> storedHash) {
    this.storedHash = storedHash;
    this.millis = millis;
  }

  /** {@code digests}: of the tokens that may read the status. */
  public void show(String status, PeerReport forPeers, List<String> digests) {
    content = new Content(status, forPeers, List.copyOf(digests), millis.getAsLong());
  }

  @Override
  public Page answer(Request request, IpAddress source) {
    return switch (request.path()) {
      case "/healthz" -> Page.text(200, "ok\n");
      case "/status" ->
          Tokens.admit(request, source, content.digests()) ? status(request) : Tokens.NEEDED;
      case PeerReport.PATH ->
          source.inet().isLoopbackAddress()
                  || Tokens.admitAgent(request.authorization(), content.digests())
              ? ifFresh(shown -> shown.forPeers().text())
              : Page.text(403, "only for the other nodes of this pool\n");
      default -> Page.text(404, "not found\n");
    };
  }

  private Page status(Request request) {
    if (request.query().startsWith(PoolReport.CONFIG_QUERY)
        && Tokens.hasToken(request, content.digests())) {
      storedHash.accept(request.query().substring(PoolReport.CONFIG_QUERY.length()));
    }
    return ifFresh(Content::status);
  }

  private Page ifFresh(Function<Content, String> text) {
    Content shown = content;
    return shown.status().isEmpty() || millis.getAsLong() - shown.millis() > FRESH_MILLIS
        ? Page.text(503, "no recent status from the agent\n")
        : Page.text(200, text.apply(shown));
  }
}
