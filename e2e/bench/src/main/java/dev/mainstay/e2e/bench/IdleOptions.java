package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The options of {@link IdleMain}.
 *
 * @param settle time between the installation of a system and its measurement
 * @param systems at least one, in the order of measuring
 */
record IdleOptions(Duration settle, Duration measure, List<MeasuredSystem> systems, int runs) {
  /** The profile and the timing do not matter at rest, so one of each provider is enough. */
  private static final List<MeasuredSystem> ALL =
      List.of(
          MeasuredSystem.MAINSTAY_BALANCED,
          MeasuredSystem.KUBE_VIP_DEFAULT,
          MeasuredSystem.KUBEADM_DOCUMENT);

  static final String USAGE =
      """
      IdleMain [--settle SECONDS] [--measure SECONDS] [--runs N] [--systems SYSTEM,...]
        --settle  time between the installation and the measurement, 30 to 9999, by default 300
        --measure length of the measurement, 30 to 9999, by default 300. With backups, it is 1800
        --runs    how often each system is installed and measured, 1 to 99, by default 1
        --systems measure only these; e2e/target/bench/idle.json keeps the others. There are
                  %s.
      """
          .formatted(labels());

  IdleOptions {
    systems = List.copyOf(systems);
  }

  /**
   * Reads the options.
   *
   * @throws IllegalArgumentException if an option is wrong; the message says what would be right
   */
  static IdleOptions parse(List<String> args) {
    Duration settle = Duration.ofMinutes(5);
    Duration measure = Duration.ofMinutes(5);
    List<MeasuredSystem> systems = ALL;
    int runs = 1;
    for (int i = 0; i < args.size(); i++) {
      String option = args.get(i);
      switch (option) {
        case "--settle" -> settle = seconds(option, BenchOptions.value(args, ++i, "300"));
        case "--measure" -> measure = seconds(option, BenchOptions.value(args, ++i, "300"));
        case "--runs" -> runs = runs(BenchOptions.value(args, ++i, "5"));
        case "--systems" -> systems = systems(BenchOptions.value(args, ++i, "mainstay-balanced"));
        default ->
            throw new IllegalArgumentException(
                "Unknown option "
                    + option
                    + ". There are --settle, --measure, --runs and --systems.");
      }
    }
    return new IdleOptions(settle, measure, systems, runs);
  }

  /**
   * Less than 30 seconds are too short, because the kubelet reads the CPU time every 15 seconds.
   */
  private static Duration seconds(String option, String text) {
    if (!text.matches("[1-9][0-9]{1,3}") || Integer.parseInt(text) < 30) {
      throw new IllegalArgumentException(
          "%s: \"%s\" is not a number from 30 to 9999, for example 300.".formatted(option, text));
    }
    return Duration.ofSeconds(Integer.parseInt(text));
  }

  private static int runs(String text) {
    if (!text.matches("[1-9][0-9]?")) {
      throw new IllegalArgumentException(
          "--runs: \"%s\" is not a number from 1 to 99.".formatted(text));
    }
    return Integer.parseInt(text);
  }

  private static List<MeasuredSystem> systems(String text) {
    List<String> wanted = Arrays.asList(text.split(",", -1));
    for (String label : wanted) {
      if (ALL.stream().noneMatch(system -> system.label().equals(label))) {
        throw new IllegalArgumentException(
            "--systems: there is no \"%s\". There are %s.".formatted(label, labels()));
      }
    }
    return ALL.stream().filter(system -> wanted.contains(system.label())).toList();
  }

  private static String labels() {
    return ALL.stream().map(MeasuredSystem::label).collect(Collectors.joining(", "));
  }
}
