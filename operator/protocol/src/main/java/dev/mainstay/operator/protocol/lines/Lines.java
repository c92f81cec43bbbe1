package dev.mainstay.operator.protocol.lines;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A first line with format and version, lines that begin with their kind, and the line {@code end}.
 * The agent has no JSON library. A reader ignores kinds and keys that it does not know, because
 * operator and agent may be of different versions.
 */
public final class Lines {
  private static final String END = "end";

  private Lines() {}

  /** One line. {@code words}: those after its kind, which are plain or {@code key=value}. */
  public record Line(String kind, List<String> words) {
    /** A missing value is an empty text. */
    public String text(String key) {
      return words.reversed().stream()
          .filter(word -> word.startsWith(key + "="))
          .findFirst()
          .map(word -> URLDecoder.decode(word.substring(key.length() + 1), StandardCharsets.UTF_8))
          .orElse("");
    }

    public int number(String key) {
      return Integer.parseInt(text(key));
    }

    public IpAddress address(String key) {
      return IpAddress.of(text(key));
    }

    public <T> List<T> list(String key, Function<String, T> element) {
      String text = text(key);
      return text.isEmpty() ? List.of() : Stream.of(text.split(",", -1)).map(element).toList();
    }
  }

  /** Throws IllegalArgumentException if the text is of another format, or not whole. */
  public static List<Line> read(String first, String text) {
    List<String> lines = text.lines().toList();
    if (lines.isEmpty() || !lines.getFirst().equals(first) || !lines.getLast().equals(END)) {
      throw new IllegalArgumentException(
          "it does not begin with '" + first + "' and end with 'end'");
    }
    return lines.stream().map(Lines::line).toList();
  }

  /** For a page: empty if it is cut off, or comes from another program. */
  public static Optional<List<Line>> parse(String first, String page) {
    return page.startsWith(first + "\n") && page.endsWith("\n" + END + "\n")
        ? Optional.of(read(first, page))
        : Optional.empty();
  }

  /** Writes one line of plain words. */
  public static String words(Object... words) {
    return Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
  }

  private static Line line(String text) {
    List<String> words = List.of(text.split(" ", -1));
    return new Line(words.getFirst(), words.subList(1, words.size()));
  }

  public static Stream<Line> of(List<Line> lines, String kind) {
    return lines.stream().filter(line -> line.kind().equals(kind));
  }

  public static Line only(List<Line> lines, String kind) {
    return of(lines, kind)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("it has no line '" + kind + "'"));
  }

  public static String text(String first, CharSequence lines) {
    return first + "\n" + lines + END + "\n";
  }

  /** {@code key=value} with a blank before it; nothing if the value is empty. */
  public static String pair(String key, Object value) {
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
