package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.lab.LabException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the table of exports from a backup. Pure. */
public final class ExportSection {
  private ExportSection() {}

  /** The results for one size of the backup. */
  public record Row(long backupBytes, List<Run> runs) {}

  /** One export. */
  public record Run(long files, long millis, long peakMegabytes, long askedMegabytes) {
    /** Reads the output of measure.sh. */
    public static Run parse(String output) {
      return new Run(
          number("files=(\\d+)", output),
          number("millis=(\\d+)", output),
          Math.ceilDiv(number("peak-kib=(\\d+)", output) * 1024, 1_000_000),
          number("(\\d+)(?:\\.\\d)? MB of memory", output));
    }
  }

  public static Table table(List<Row> rows, Machine machine) {
    Table table =
        Table.of(
            "exports",
            "backup | objects | seconds until the files are written | peak memory in MB | asked for in MB");
    for (Row row : rows) {
      table =
          table.withRow(
              row.backupBytes() / 1_000_000 + " MB",
              row.runs().getFirst().files(),
              each(row, run -> String.format(Locale.ROOT, "%.1f", run.millis() / 1000.0)),
              each(row, run -> String.valueOf(run.peakMegabytes())),
              row.runs().getFirst().askedMegabytes());
    }
    return table.measuredWith("bench-backup ARGS=\"--rows export\"", machine.text());
  }

  private static String each(Row row, Function<Run, String> figure) {
    return row.runs().stream().map(figure).collect(Collectors.joining(", "));
  }

  private static long number(String pattern, String output) {
    var found = Pattern.compile(pattern).matcher(output);
    if (!found.find()) {
      throw new LabException("the export's output lacks " + pattern + ":\n" + output);
    }
    return Long.parseLong(found.group(1));
  }
}
