package dev.mainstay.operator.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a row, a capital is a text that the operator names, and a small letter one that arrives. */
class ConfigVersionsTest {

  @ParameterizedTest
  @CsvSource({
    "aAAAA, false",
    "aBBB, true",
    "BaBBB, true",
    "aAbAAAA, false",
    "aBCbDcEdF, false",
    "aABbAAA, true",
    "aBBBA, false",
    "aBaaa, false"
  })
  void nodeIsStuckOnlyIfNoNewerTextArrives(String events, boolean stuck) {
    // Given
    var versions = new ConfigVersions();
    String own = "";
    long millis = 0;

    // When
    for (int i = 0; i < events.length(); i++) {
      char event = events.charAt(i);
      millis += 8000;
      if (Character.isUpperCase(event)) {
        versions.stored(String.valueOf(Character.toLowerCase(event)), millis);
      } else {
        own = String.valueOf(event);
      }
      versions.running(own, millis);
    }

    // Then
    assertThat(versions.isStuck(millis)).isEqualTo(stuck);
  }
}
