package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The named code blocks of the pages in {@code docs}. A block's first comment is {@code # NAME} or
 * {@code # NAME: on PLACE}, and no two blocks have the same name.
 */
public final class Manual {
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?m)^```\\w+\\n((?:#cloud-config\\n)?# (.+?)(?:: on (.+))?\\n(?s:.*?))^```$");

  /**
   * A code block.
   *
   * @param place where to run it, such as "each worker", or empty text
   */
  public record Block(String name, String place, String text) {}

  private Manual() {}

  /** Returns the only block of this name. */
  public static Block block(String name) {
    List<Block> found = blocks().stream().filter(block -> block.name().equals(name)).toList();
    if (found.size() != 1) {
      throw new LabException("docs has %d blocks \"%s\"".formatted(found.size(), name));
    }
    return found.getFirst();
  }

  /** Returns all named blocks. */
  public static List<Block> blocks() {
    try (Stream<Path> files = Files.list(Checkout.root().resolve("docs"))) {
      return files
          .map(file -> "docs/" + file.getFileName())
          .filter(file -> file.endsWith(".md"))
          .flatMap(page -> BLOCK.matcher(Checkout.read(page)).results())
          .map(m -> new Block(m.group(2), m.group(3) == null ? "" : m.group(3), m.group(1)))
          .toList();
    } catch (IOException e) {
      throw new LabException("cannot list docs", e);
    }
  }
}
