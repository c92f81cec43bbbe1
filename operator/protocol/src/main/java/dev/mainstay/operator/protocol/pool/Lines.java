package dev.mainstay.operator.protocol.pool;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The form of both texts of a pool: a first line, lines of a kind with {@code key=value}, and the
 * line {@code end}. The agent has no JSON library. A reader ignores kinds and keys that it does not
 * know, because operator and agent may be of different versions.
 */
final class Lines {
  private static final String END = "end";

  private Lines() {}

  /** One line. A missing value is an empty text. */
  record Line(String kind, Map<String, String> values) {
    String text(String key) {
      return URLDecoder.decode(values.getOrDefault(key, ""), StandardCharsets.UTF_8);
    }

    int number(String key) {
      return Integer.parseInt(text(key));
    }

    IpAddress address(String key) {
      return IpAddress.of(text(key));
    }

    <T> List<T> list(String key, Function<String, T> element) {
      String text = text(key);
      return text.isEmpty() ? List.of() : Stream.of(text.split(",", -1)).map(element).toList();
    }
  }

  /** Throws IllegalArgumentException if the text is of another format, or not whole. */
  static List<Line> read(String first, String text) {
    List<String> lines = text.lines().toList();
    if (lines.isEmpty() || !lines.getFirst().equals(first) || !lines.getLast().equals(END)) {
      throw new IllegalArgumentException(
          "it does not begin with '" + first + "' and end with 'end'");
    }
    return lines.stream().map(Lines::line).toList();
  }

  private static Line line(String text) {
    String[] words = text.split(" ", -1);
    Map<String, String> values = new HashMap<>();
    for (String word : words) {
      int sign = word.indexOf('=');
      if (sign > 0) {
        values.put(word.substring(0, sign), word.substring(sign + 1));
      }
    }
    return new Line(words[0], values);
  }

  static Stream<Line> of(List<Line> lines, String kind) {
    return lines.stream().filter(line -> line.kind().equals(kind));
  }

  static Line only(List<Line> lines, String kind) {
    return of(lines, kind)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("it has no line '" + kind + "'"));
  }

  static String text(String first, CharSequence lines) {
    return first + "\n" + lines + END + "\n";
  }

  /** {@code key=value} with a blank before it; nothing if the value is empty. */
  static String pair(String key, Object value) {
    String text =
        value instanceof Collection<?> many
            ? many.stream().map(String::valueOf).collect(Collectors.joining(","))
            : value.toString();
    String escaped =
        text.replace("%", "%25")
            .replace("+", "%2B")
            .replace(' ', '+')
            .replace("\n", "%0A")
            .replace("\r", "%0D");
    return text.isEmpty() ? "" : " " + key + "=" + escaped;
  }
}
