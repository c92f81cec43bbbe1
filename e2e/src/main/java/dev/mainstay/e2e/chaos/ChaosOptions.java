package dev.mainstay.e2e.chaos;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The seeds of {@code make chaos}, and the time for each. */
record ChaosOptions(List<Integer> seeds, Duration time) {
  static ChaosOptions parse(String seeds, String minutes) {
    if (!seeds.matches("[0-9]{1,9}(,[0-9]{1,9})*")) {
      throw new IllegalArgumentException(
          "SEED is \"%s\". Give numbers of up to nine digits, such as 1 or 1,2,3,4."
              .formatted(seeds));
    }
    if (!minutes.matches("[1-9][0-9]{0,2}")) {
      throw new IllegalArgumentException(
          "MINUTES is \"%s\". Give a number from 1 to 999, such as 30.".formatted(minutes));
    }
    return new ChaosOptions(
        Stream.of(seeds.split(",", -1)).map(Integer::valueOf).toList(),
        Duration.ofMinutes(Integer.parseInt(minutes)));
  }
}
