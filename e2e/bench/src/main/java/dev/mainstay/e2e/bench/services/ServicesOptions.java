package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.bench.result.ServiceResult;
import dev.mainstay.e2e.bench.result.ServiceRow;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command line of {@link ServicesBenchMain}. Pure.
 *
 * @param rows empty if none was named
 */
record ServicesOptions(List<ServiceRow> rows, OptionalInt runs) {
  static final String USAGE =
      """
      ServicesBenchMain [--rows ROW,...] [--runs N]
        --rows  measures these rows anew; without it, all that have no result in e2e/target/bench/services.json
        --runs  of each row that is a time, 1 to 999
      Rows: %s
      """
          .formatted(
              Stream.of(ServiceRow.values()).map(ServiceRow::id).collect(Collectors.joining(", ")));

  /** Throws an IllegalArgumentException that says what is wrong. */
  static ServicesOptions parse(String... args) {
    List<ServiceRow> rows = List.of();
    OptionalInt runs = OptionalInt.empty();
    for (int i = 0; i < args.length; i += 2) {
      String value = i + 1 < args.length ? args[i + 1] : "";
      if (args[i].equals("--rows")) {
        rows = Stream.of(value.split(",", -1)).map(ServicesOptions::row).toList();
      } else if (args[i].equals("--runs") && value.matches("[1-9][0-9]{0,2}")) {
        runs = OptionalInt.of(Integer.parseInt(value));
      } else {
        throw new IllegalArgumentException(
            "cannot use \"" + (args[i] + " " + value).strip() + "\"");
      }
    }
    return new ServicesOptions(rows, runs);
  }

  private static ServiceRow row(String id) {
    return Stream.of(ServiceRow.values())
        .filter(row -> row.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no row \"" + id + "\""));
  }

  /**
   * Returns the rows to measure, those of one provider together. The 5 000 Services come last,
   * because only the end of the cluster removes them.
   */
  List<ServiceRow> agenda(List<ServiceResult> measured) {
    return Stream.of(ServiceRow.values())
        .filter(
            row ->
                rows.isEmpty()
                    ? measured.stream().noneMatch(r -> r.row() == row)
                    : rows.contains(row))
        .sorted(
            Comparator.comparing((ServiceRow row) -> row == ServiceRow.OTHER_SERVICES)
                .thenComparing(ServiceRow::provider))
        .toList();
  }
}
