package dev.mainstay.operator.web;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;

/**
 * Writes the status page as HTML. Its template {@code src/main/jte/status.jte} is compiled with the
 * operator, because the image has no compiler. The template escapes every text.
 */
public final class HtmlPage {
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
}
