package dev.mainstay.operator.protocol.config;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes tokens as lines and blocks, in the syntax of HAProxy and of keepalived. */
public final class ConfigWriter {
  private final StringBuilder out = new StringBuilder();
  private int depth;

  public void line(ConfigWord... tokens) {
    out.append("    ".repeat(depth)).append(words(tokens)).append('\n');
  }

  /** keepalived: a block in braces. */
  public void block(Runnable body, ConfigWord... head) {
    out.append("    ".repeat(depth)).append(words(head)).append(" {\n");
    indented(body);
    out.append("    ".repeat(depth)).append("}\n");
  }

  /** HAProxy: a section that lasts until the next one. */
  public void section(Runnable body, ConfigWord... head) {
    out.append('\n');
    line(head);
    indented(body);
  }

  public String text() {
    return out.toString();
  }

  private void indented(Runnable body) {
    depth++;
    body.run();
    depth--;
  }

  private static String words(ConfigWord... tokens) {
    return Arrays.stream(tokens)
        .map(ConfigWord::text)
        .filter(Predicate.not(String::isEmpty))
        .collect(Collectors.joining(" "));
  }
}
