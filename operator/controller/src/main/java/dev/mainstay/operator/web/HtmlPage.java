package dev.mainstay.operator.web;

import dev.mainstay.operator.protocol.config.ConfigHash;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Objects;

/**
 * Writes the status page as HTML. Its template {@code src/main/jte/status.jte} is compiled with the
 * operator, because the image has no compiler. The template escapes every text.
 */
public final class HtmlPage {
  public static final String STYLE = resource("status.css");
  public static final String SCRIPT = resource("status.js");

  /** Allows only the page's own style and script, and requests to its own server. */
  public static final String POLICY =
      ("default-src 'none'; style-src '%s'; script-src '%s'; connect-src 'self'; base-uri 'none';"
              + " form-action 'none'; frame-ancestors 'none'")
          .formatted(hash(STYLE), hash(SCRIPT));

  /** Loaded with the first request, because most replicas never get one. */
  private static final class Templates {
    static final TemplateEngine ENGINE = TemplateEngine.createPrecompiled(ContentType.Html);
  }

  private HtmlPage() {}

  public static String of(StatusView view) {
    var page = new StringOutput();
    Templates.ENGINE.render("status.jte", view, page);
    return page.toString();
  }

  private static String resource(String name) {
    try (var in = Objects.requireNonNull(HtmlPage.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String hash(String text) {
    byte[] digest =
        HexFormat.of().parseHex(ConfigHash.sha256(text.getBytes(StandardCharsets.UTF_8)));
    return "sha256-" + Base64.getEncoder().encodeToString(digest);
  }
}
