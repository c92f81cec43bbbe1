package dev.mainstay.operator.web;

import dev.mainstay.operator.etcd.recovery.RecoveryStep;
import dev.mainstay.operator.web.StatusView.Mark;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The top of the status page: one verdict, and what to do next. Pure.
 *
 * @param also the other findings, the worst first
 * @param steps the safest first
 * @param further the other steps of all findings, which most readers do not need
 */
public record Headline(
    Mark mark,
    String verdict,
    List<String> also,
    List<RecoveryStep> steps,
    List<RecoveryStep> further) {

  /** Of equally bad findings, the first one counts, so causes come before their effects. */
  static Headline of(List<Finding> findings) {
    List<Finding> sorted =
        findings.stream()
            .distinct()
            .sorted(Comparator.comparing(Finding::mark).reversed())
            .toList();
    if (sorted.isEmpty()) {
      return new Headline(Mark.GOOD, "All is well.", List.of(), List.of(), List.of());
    }
    Finding worst = sorted.getFirst();
    // In an outage, nothing may stand between the reader and its cause.
    List<RecoveryStep> next =
        sorted.stream()
            .limit(worst.mark() == Mark.BAD && !worst.steps().isEmpty() ? 1 : sorted.size())
            .flatMap(finding -> finding.steps().stream())
            .distinct()
            .toList();
    return new Headline(
        worst.mark(),
        worst.text(),
        sorted.stream().map(Finding::text).distinct().skip(1).toList(),
        next,
        sorted.stream()
            .flatMap(finding -> Stream.concat(finding.steps().stream(), finding.further().stream()))
            .filter(step -> !next.contains(step))
            .distinct()
            .toList());
  }

  /** The verdict's colour, in a word. */
  public String word() {
    return switch (mark) {
      case GOOD -> "OK";
      case WARNING -> "WARNING";
      case UNKNOWN -> "NOT KNOWN";
      case BAD -> "OUTAGE";
    };
  }

  /** For a terminal. Commands are not indented, so that they can be pasted as they are. */
  public String text() {
    var text = new StringBuilder(word() + ": " + verdict + "\n");
    also.forEach(one -> text.append("Also: ").append(one).append('\n'));
    return text
        + list("NEXT STEPS", steps, 1)
        + list("THE REMAINING STEPS", further, steps.size() + 1);
  }

  private static String list(String title, List<RecoveryStep> part, int first) {
    var text = new StringBuilder(part.isEmpty() ? "" : "\n" + title + "\n");
    int number = first;
    for (RecoveryStep step : part) {
      text.append("%2d. %s".formatted(number++, step.text())).append('\n');
      text.append(step.commands().isEmpty() ? "" : step.commands().strip() + "\n");
    }
    return text.toString();
  }
}
