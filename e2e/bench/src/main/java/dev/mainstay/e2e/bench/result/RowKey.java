package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Identifies a row of the fault table. Keys are sorted in the order of measuring. */
public record RowKey(MeasuredSystem system, Scenario scenario) implements Comparable<RowKey> {
  private static final Comparator<RowKey> ORDER =
      Comparator.comparing(RowKey::system).thenComparing(RowKey::scenario);

  /** Returns the keys of all possible rows. */
  public static List<RowKey> all() {
    return Arrays.stream(MeasuredSystem.values())
        .flatMap(
            system ->
                Arrays.stream(Scenario.values())
                    .filter(system::supports)
                    .map(scenario -> new RowKey(system, scenario)))
        .toList();
  }

  /**
   * Returns the rows with this name. {@code SUBJECT/SCENARIO} selects one row, {@code SUBJECT} or
   * {@code SCENARIO} all rows with it. Empty if there is no such row.
   */
  public static List<RowKey> named(String name) {
    return all().stream()
        .filter(
            key ->
                name.equals(key.label())
                    || name.equals(key.system.label())
                    || name.equals(key.scenario.label()))
        .toList();
  }

  /** Finds the key by the fields of a row in the JSON file. */
  public static Optional<RowKey> find(String scenario, String provider, String profile) {
    return all().stream()
        .filter(
            key ->
                key.scenario.label().equals(scenario)
                    && key.system.provider().equals(provider)
                    && key.system.profile().equals(profile))
        .findFirst();
  }

  public String label() {
    return system.label() + "/" + scenario.label();
  }

  @Override
  public int compareTo(RowKey other) {
    return ORDER.compare(this, other);
  }
}
