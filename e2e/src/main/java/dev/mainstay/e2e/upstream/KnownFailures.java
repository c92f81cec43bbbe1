package dev.mainstay.e2e.upstream;

import dev.mainstay.e2e.lab.LabException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The tests that do not pass with Mainstay, and why. Pure. */
record KnownFailures(List<Entry> entries) {
  /** In the checkout. */
  static final String FILE = "e2e/src/main/resources/upstream/known-failures.txt";

  /**
   * One line of the file.
   *
   * @param always false if the result depends on chance
   * @param name a part of the test's name
   */
  record Entry(boolean always, String name, String reason) {
    boolean explains(Spec spec) {
      return spec.name().contains(name);
    }
  }

  static KnownFailures parse(String text) {
    return new KnownFailures(
        text.lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(KnownFailures::entry)
            .toList());
  }

  private static Entry entry(String line) {
    String[] fields = line.split(" \\| ", -1);
    if (fields.length != 3 || !fields[0].matches("always|sometimes")) {
      throw new LabException(
          "not \"always or sometimes | name | reason\" in " + FILE + ": " + line);
    }
    return new Entry(fields[0].equals("always"), fields[1], fields[2]);
  }

  /** Returns the part of the list that is about these tests. */
  KnownFailures about(List<Spec> specs) {
    return new KnownFailures(
        entries.stream().filter(entry -> specs.stream().anyMatch(entry::explains)).toList());
  }

  /** Returns the result of a test for the console, with the reason of a known failure. */
  String describe(Spec spec) {
    return "%-8s %s".formatted(spec.status(), spec.name())
        + find(spec)
            .filter(_ -> !spec.passed())
            .map(entry -> "\n         known: " + entry.reason())
            .orElse("");
  }

  /** Returns a sentence for each difference between the results and this list. */
  List<String> surprises(List<Spec> specs) {
    if (specs.stream().allMatch(spec -> spec.status().equals("skipped"))) {
      return List.of("No test ran.");
    }
    return Stream.concat(
            specs.stream().flatMap(spec -> surprise(spec).stream()),
            entries.stream()
                .filter(entry -> specs.stream().noneMatch(entry::explains))
                .map(entry -> "Listed, but there is no such test: " + entry.name()))
        .toList();
  }

  private Optional<String> surprise(Spec spec) {
    Optional<Entry> entry = find(spec);
    if (spec.passed()) {
      return entry.filter(Entry::always).map(_ -> "Listed, but passed: " + spec.name());
    }
    return entry.isPresent() && spec.status().equals("failed")
        ? Optional.empty()
        : Optional.of("Unexpectedly " + spec.status() + ": " + spec.name());
  }

  private Optional<Entry> find(Spec spec) {
    return entries.stream().filter(entry -> entry.explains(spec)).findFirst();
  }
}
