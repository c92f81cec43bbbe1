package dev.mainstay.operator.endpoint;

import java.util.List;
import java.util.stream.Stream;

/** Reads a cell of a table that has several values. */
public final class Words {
  private Words() {}

  /** An empty cell has none. */
  public static List<String> of(String cell) {
    return Stream.of(cell.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
  }
}
