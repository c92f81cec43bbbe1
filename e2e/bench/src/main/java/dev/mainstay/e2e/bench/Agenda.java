package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.result.FaultTable;
import dev.mainstay.e2e.bench.result.FaultTableRow;
import dev.mainstay.e2e.bench.result.RowKey;
import dev.mainstay.e2e.bench.result.Testbed;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The runs that are still to be measured.
 *
 * @param todo rows that lack at least one run, in the order of measuring
 * @param replaced rows whose old runs are dropped, because of {@code --anew} or because they come
 *     from another testbed or configuration
 */
record Agenda(List<Todo> todo, List<RowKey> replaced) {
  Agenda {
    todo = List.copyOf(todo);
    replaced = List.copyOf(replaced);
  }

  /** A row that has {@code have} of the {@code wanted} runs. */
  record Todo(RowKey key, int have, int wanted) {}

  /** The configuration and testbed of a measured system. */
  record Current(String configuration, Testbed testbed) {
    boolean continues(FaultTableRow row) {
      return row.configuration().equals(configuration) && row.testbed().equals(testbed);
    }
  }

  /** Compares the wanted runs with the known ones. Pure. */
  static Agenda of(
      SortedMap<RowKey, Integer> wanted,
      boolean anew,
      FaultTable known,
      Function<MeasuredSystem, Current> current) {
    List<Todo> todo = new ArrayList<>();
    List<RowKey> replaced = new ArrayList<>();
    wanted.forEach(
        (key, runs) -> {
          int have =
              known
                  .row(key)
                  .map(
                      row -> {
                        boolean counts = !anew && current.apply(key.system()).continues(row);
                        if (!counts) {
                          replaced.add(key);
                        }
                        return counts ? row.runs() : 0;
                      })
                  .orElse(0);
          if (have < runs) {
            todo.add(new Todo(key, have, runs));
          }
        });
    return new Agenda(todo, replaced);
  }

  List<MeasuredSystem> systems() {
    return todo.stream().map(t -> t.key().system()).distinct().toList();
  }

  List<Todo> of(MeasuredSystem system) {
    return todo.stream().filter(t -> t.key().system() == system).toList();
  }

  /** One run. {@code number} counts from 1 in its row. */
  record Turn(Todo row, int number) {}

  /** Returns a system's runs with the rows taking turns, so that a stopped series has all rows. */
  List<Turn> roundRobin(MeasuredSystem system) {
    return rowByRow(system).stream().sorted(Comparator.comparingInt(Turn::number)).toList();
  }

  /** Returns a system's runs, with those of one row directly after each other. */
  List<Turn> rowByRow(MeasuredSystem system) {
    return of(system).stream()
        .flatMap(t -> IntStream.rangeClosed(t.have() + 1, t.wanted()).mapToObj(n -> new Turn(t, n)))
        .toList();
  }

  int runs() {
    return todo.stream().mapToInt(t -> t.wanted() - t.have()).sum();
  }

  /**
   * Estimates how long the missing runs will take. The estimate for a row uses its own runs, else
   * the runs of the same scenario, else the scenario's usual time.
   */
  Duration rest(FaultTable table) {
    return todo.stream()
        .map(
            t -> {
              int have = Math.max(t.have(), table.row(t.key()).map(FaultTableRow::runs).orElse(0));
              return perRun(t.key(), table).multipliedBy(Math.max(0, t.wanted() - have));
            })
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static Duration perRun(RowKey key, FaultTable table) {
    return table
        .row(key)
        .or(
            () ->
                table.rows().stream()
                    .filter(row -> row.scenario().equals(key.scenario().label()))
                    .max(Comparator.comparingInt(FaultTableRow::runs)))
        .map(
            row ->
                Duration.ofSeconds(
                    row.samples().stream().mapToLong(FaultRun::elapsedSeconds).sum() / row.runs()))
        .orElse(key.scenario().usual());
  }
}
