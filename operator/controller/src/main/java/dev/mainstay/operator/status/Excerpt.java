package dev.mainstay.operator.status;

import java.util.List;
import java.util.regex.Pattern;

/** Limits and cleans text for the place where it is shown. No character is cut in half. */
public final class Excerpt {
  public static final String DOTS = "...";

  /** Control characters, and halves of characters, which the API server would store as "?". */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}&&[^\\n\\t]]");

  private Excerpt() {}

  /** The first {@code max} characters, without a sign that something is missing. */
  public static String cut(String text, int max) {
    return cut(text, max, "");
  }

  /**
   * At most {@code max} characters, of which none controls a terminal; a shortened text ends with
   * {@code mark}.
   */
  public static String cut(String text, int max, String mark) {
    String clean = UNPRINTABLE.matcher(text).replaceAll(" ");
    return clean.length() <= max ? clean : head(clean, max - mark.length()) + mark;
  }

  /** The same in one line, for text that a user has typed. */
  public static String line(String text, int max, String mark) {
    return cut(cut(text, Integer.MAX_VALUE).replaceAll("[\\n\\t]", " ").strip(), max, mark);
  }

  /** A user's text, for a message. */
  public static String quoted(String text) {
    return "'" + line(text, 100, DOTS) + "'";
  }

  private static String head(String text, int max) {
    return text.substring(
        0, max > 0 && Character.isHighSurrogate(text.charAt(max - 1)) ? max - 1 : max);
  }

  /** The first words, in at most {@code max} characters; a shortened text ends with dots. */
  public static String start(String text, int max) {
    if (text.length() <= max) {
      return text;
    }
    int room = max - DOTS.length() - 1;
    int end = text.lastIndexOf(' ', room);
    return head(text, end > 0 ? end : room).stripTrailing() + " " + DOTS;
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
