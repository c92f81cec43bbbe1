package dev.mainstay.operator.agent.pages;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.function.LongSupplier;

/** The pages of a pool's agent. */
public final class PoolPages implements Pages {
  private static final int FRESH_MILLIS = 5000;

  private record Content(String status, List<String> digests, long millis) {}

  private final LongSupplier millis;
  private volatile Content content = new Content("", List.of(), 0);

  /** {@code millis}: a clock that never jumps. */
  public PoolPages(LongSupplier millis) {
    this.millis = millis;
  }

  /** {@code digests}: of the tokens that may read the status. */
  public void show(String status, List<String> digests) {
    content = new Content(status, List.copyOf(digests), millis.getAsLong());
  }

  @Override
  public Page answer(Request request, IpAddress source) {
    return switch (request.path()) {
      case "/healthz" -> Page.text(200, "ok\n");
      case "/status" -> Tokens.admit(request, source, content.digests()) ? status() : Tokens.NEEDED;
      default -> Page.text(404, "no such page\n");
    };
  }

  private Page status() {
    Content shown = content;
    return shown.status().isEmpty() || millis.getAsLong() - shown.millis() > FRESH_MILLIS
        ? Page.text(503, "no recent status from the agent\n")
        : Page.text(200, shown.status());
  }
}
