package dev.mainstay.operator.protocol.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Ipv6RestartTest {
  private static final String LOCAL =
      """
      00000000000000000000000000000001 01 80 10 80       lo
      fe800000000000000000000000000011 02 40 20 80     eth0
      """;
  private static final Map<String, String> LISTS =
      Map.of(
          "none",
          "",
          "local",
          LOCAL,
          "global",
          LOCAL + "fd000000000000000000000000000011 02 40 00 80     eth0\n");

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # AT THE START, NOW,    RESTART
          none,           global, true
          none,           local,  false
          none,           none,   false
          local,          global, false
          global,         global, false
          global,         none,   false
          ,               global, false
          """)
  void onlyAProcessThatCannotUseTheNodesAddressRestarts(
      String start, String now, boolean due, @TempDir Path folder) throws IOException {
    // Given
    Path list = folder.resolve("if_inet6");
    if (start != null) {
      Files.writeString(list, LISTS.get(start));
    }
    var restart = new Ipv6Restart(list);

    // When
    Files.writeString(list, LISTS.get(now));

    // Then
    assertThat(restart.isDue()).isEqualTo(due);
  }
}
