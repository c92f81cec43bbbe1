package dev.mainstay.e2e.bench.result;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;

/**
 * The summary of a benchmark, as the page shows it. Its file has a line with tabs between the cells
 * for each row, so that a single row can be replaced. Immutable.
 *
 * @param name of the file, and of the table's place on the page
 * @param rows the first has the titles of the columns
 * @param notes how the figures were taken; in the file, each is a line that begins with {@code #}
 */
public record Table(String name, List<List<String>> rows, List<String> notes) {
  static final String SUFFIX = ".tsv";
  private static final String NOTE = "# ";

  public Table {
    rows = List.copyOf(rows);
    notes = List.copyOf(notes);
    for (List<String> row : rows) {
      if (row.size() != rows.getFirst().size()) {
        throw new IllegalArgumentException(
            "Table %s: the row %s needs %d cells, with tabs between them."
                .formatted(name, row, rows.getFirst().size()));
      }
    }
  }

  /** Begins a table. The titles have {@code " | "} between them. */
  public static Table of(String name, String titles) {
    return new Table(name, List.of(List.of(titles.split(" \\| ", -1))), List.of());
  }

  static Table read(String name, String text) {
    return new Table(
        name,
        text.lines()
            .filter(line -> !line.startsWith(NOTE))
            .map(line -> List.of(line.split("\t", -1)))
            .toList(),
        text.lines()
            .filter(line -> line.startsWith(NOTE))
            .map(line -> line.substring(NOTE.length()))
            .toList());
  }

  public Table withRow(Object... cells) {
    List<String> row = Stream.of(cells).map(String::valueOf).toList();
    return new Table(name, Stream.concat(rows.stream(), Stream.of(row)).toList(), notes);
  }

  Table withNotes(String lines) {
    return new Table(name, rows, Stream.concat(notes.stream(), lines.lines()).toList());
  }

  public Table measuredWith(String target, String machines) {
    return withNotes("Measured with `make %s` on %s.".formatted(target, machines));
  }

  /** Returns the content of the file. */
  String text() {
    return Stream.concat(
            notes.stream().map(note -> NOTE + note),
            rows.stream().map(row -> String.join("\t", row)))
        .collect(joining("\n", "", "\n"));
  }

  String markdown() {
    return line(rows.getFirst())
        + "|---".repeat(rows.getFirst().size())
        + "|\n"
        + rows.stream().skip(1).map(Table::line).collect(joining())
        + (notes.isEmpty() ? "" : "\n" + String.join("\n", notes) + "\n");
  }

  /** Returns the tables that have figures, each below the name of its file. */
  public static String forConsole(List<Table> tables) {
    return tables.stream()
        .filter(table -> table.rows.size() > 1)
        .map(table -> table.name + SUFFIX + "\n" + table.markdown())
        .collect(joining("\n"));
  }

  private static String line(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }
}
