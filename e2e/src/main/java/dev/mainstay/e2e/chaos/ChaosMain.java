package dev.mainstay.e2e.chaos;

import dev.mainstay.e2e.lab.Evidence;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Runs {@code make chaos}; see {@code docs/dev/testing.md}. */
public final class ChaosMain {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss ").withZone(ZoneOffset.UTC);

  private final StringBuilder steps = new StringBuilder();

  private ChaosMain() {}

  /**
   * Exit code 1 if the run fails, and 2 for a wrong argument.
   *
   * @param args the seeds and the minutes
   */
  public static void main(String[] args) {
    try {
      System.exit(new ChaosMain().passes(ChaosOptions.parse(args[0], args[1])) ? 0 : 1);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(2);
    }
  }

  private boolean passes(ChaosOptions options) {
    Evidence.add("steps.txt", steps::toString);
    var schedule = new Schedule(options.seeds().getFirst());
    int firstStep = 0;
    try {
      var run = new ChaosRun(ChaosCluster.start(this::progress), this::progress);
      run.rehearse(schedule);
      for (int seed : options.seeds()) {
        schedule = new Schedule(seed);
        firstStep = steps.length();
        run.run(schedule, options.time());
      }
      return true;
    } catch (RuntimeException | AssertionError e) {
      e.printStackTrace(System.out);
      System.out.print("\nThe steps until the failure:\n" + steps.substring(firstStep));
      progress("seed %d FAILED: %s".formatted(schedule.seed(), e.getMessage()));
      progress(
          "repeat it with: make chaos SEED=%d MINUTES=%d"
              .formatted(schedule.seed(), options.time().toMinutes()));
      var _ = Evidence.keep();
      return false;
    }
  }

  private void progress(String text) {
    String line = TIME.format(Instant.now()) + text;
    steps.append(line).append('\n');
    System.out.println(line);
  }
}
