package dev.mainstay.operator.vrrp.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemindersTest {
  private long seconds;
  private final Reminders reminders = new Reminders(() -> seconds * 1_000_000_000);

  @ParameterizedTest(name = "written {0}, running {1}: late {2}")
  @CsvSource({"new, new, false", "new, old, true", "new, '', true", ", old, true", ", '', false"})
  void nodeIsLateUntilItReportsWrittenConfiguration(
      @Nullable String written, String running, boolean late) {
    // Given
    Map<String, String> texts = written == null ? Map.of() : Map.of("a", written);
    String hash = running.isEmpty() ? "" : ConfigHash.of(running);

    // Then
    assertThat(Reminders.late(texts, Map.of("a", hash)).containsKey("a")).isEqualTo(late);
  }

  /** A Node without an API server stays Ready for at most 50 s. */
  @Test
  void pausesBetweenRemindersGrowToOneMinute() {
    // When
    List<Long> reminded = remindedDuring(3600);

    // Then
    assertThat(reminded).startsWith(3L, 6L, 9L);
    assertThat(longestPause(reminded, 0, 50)).isEqualTo(5);
    assertThat(longestPause(reminded, 600, 3600)).isEqualTo(60);
  }

  @Test
  void newConfigurationOrNodeReturnRestartsReminders() {
    // Given
    remindedDuring(600);

    // When the next configuration is written
    assertThat(reminders.due(Map.of("a", "next"))).isEmpty();
    seconds += 3;

    // Then
    assertThat(reminders.due(Map.of("a", "next"))).containsExactly("a");

    // When the node is away for a moment
    reminders.due(Map.of());
    assertThat(reminders.due(Map.of("a", "next"))).isEmpty();
    seconds += 3;

    // Then
    assertThat(reminders.due(Map.of("a", "next"))).containsExactly("a");
  }

  private List<Long> remindedDuring(int howLong) {
    List<Long> reminded = new ArrayList<>();
    for (int i = 0; i <= howLong; i++, seconds++) {
      if (!reminders.due(Map.of("a", "wanted")).isEmpty()) {
        reminded.add(seconds);
      }
    }
    return reminded;
  }

  private static long longestPause(List<Long> reminded, int from, int to) {
    long longest = 0;
    for (int i = 1; i < reminded.size(); i++) {
      if (reminded.get(i) >= from && reminded.get(i) <= to) {
        longest = Math.max(longest, reminded.get(i) - reminded.get(i - 1));
      }
    }
    return longest;
  }
}
