package dev.mainstay.operator.status;

import java.util.List;

/** Shortens text that is too long for the place where it is shown. */
public final class Excerpt {
  private static final String DOTS = "...";

  private Excerpt() {}

  /** The first {@code max} characters, without a sign that something is missing. */
  public static String cut(String text, int max) {
    return cut(text, max, "");
  }

  /** At most {@code max} characters; a shortened text ends with {@code mark}. */
  public static String cut(String text, int max, String mark) {
    return text.length() <= max ? text : text.substring(0, max - mark.length()) + mark;
  }

  /** The first words, in at most {@code max} characters; a shortened text ends with dots. */
  public static String start(String text, int max) {
    if (text.length() <= max) {
      return text;
    }
    int room = max - DOTS.length() - 1;
    int end = text.lastIndexOf(' ', room);
    return text.substring(0, end > 0 ? end : room).stripTrailing() + " " + DOTS;
  }

  /**
   * The last lines, joined into one, in at most {@code max} characters. If even the last line is
   * too long, the result is the start of that line.
   */
  public static String lastLines(List<String> lines, int max) {
    String all = String.join(" ", lines);
    if (all.length() <= max) {
      return all;
    }
    int first = lines.size();
    int length = DOTS.length();
    while (first > 0 && length + 1 + lines.get(first - 1).length() <= max) {
      first--;
      length += 1 + lines.get(first).length();
    }
    return first == lines.size()
        ? start(lines.getLast(), max)
        : DOTS + " " + String.join(" ", lines.subList(first, lines.size()));
  }
}
