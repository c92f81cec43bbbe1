package dev.mainstay.operator.status;

import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes a failure in one line. Libraries wrap it in texts like "An error has occurred." */
public final class RootCause {
  /** A chain of causes may be a cycle. */
  private static final int MAX_DEPTH = 20;

  private static final int MAX_MESSAGE = 700;

  /** The JDK quotes a header that it refuses. */
  private static final Pattern TOKEN = Pattern.compile("(?s)Bearer .*");

  private RootCause() {}

  /** The message of the error, and the innermost cause unless that message already has it. */
  public static String of(Throwable error) {
    List<Throwable> chain =
        Stream.iterate(error, Objects::nonNull, Throwable::getCause).limit(MAX_DEPTH).toList();
    String outer = message(error);
    String root = message(chain.getLast());
    return outer.contains(root) ? outer : "%s (cause: %s)".formatted(outer, root);
  }

  private static String message(Throwable error) {
    // The message of an error of the file system may be only a path.
    String text =
        error.getMessage() == null || error instanceof FileSystemException
            ? error.toString()
            : error.getMessage();
    return TOKEN
        .matcher(Excerpt.cut(text, MAX_MESSAGE, "..."))
        .replaceAll("Bearer ...")
        .replaceAll("\\s+", " ");
  }
}
