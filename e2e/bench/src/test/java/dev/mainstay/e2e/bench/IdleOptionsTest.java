package dev.mainstay.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleOptionsTest {
  private static IdleOptions parse(String options) {
    return IdleOptions.parse(List.of(options.split(" ")));
  }

  @Test
  void measuresOneSystemOfEachProviderForFiveMinutes() {
    // When, Then
    assertThat(IdleOptions.parse(List.of()))
        .isEqualTo(
            new IdleOptions(
                Duration.ofMinutes(5),
                Duration.ofMinutes(5),
                List.of(
                    MeasuredSystem.MAINSTAY_BALANCED,
                    MeasuredSystem.KUBE_VIP_DEFAULT,
                    MeasuredSystem.KUBEADM_DOCUMENT),
                1));
  }

  @Test
  void readsTimesAndSystems() {
    // When, Then
    assertThat(
            parse("--settle 30 --measure 60 --runs 5 --systems kubeadm-document,mainstay-balanced"))
        .isEqualTo(
            new IdleOptions(
                Duration.ofSeconds(30),
                Duration.ofSeconds(60),
                List.of(MeasuredSystem.MAINSTAY_BALANCED, MeasuredSystem.KUBEADM_DOCUMENT),
                5));
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          OPTIONS                 | MESSAGE
          --fast                  | Unknown option --fast
          --settle                | --settle needs a value
          --settle 29             | --settle: "29" is not a number from 30 to 9999
          --runs 0                | --runs: "0" is not a number from 1 to 99
          --measure 5m            | --measure: "5m" is not a number from 30 to 9999
          --systems mainstay-fast | --systems: there is no "mainstay-fast". There are mainstay-balanced, kube-vip-default, kubeadm-document.
          """)
  void errorSaysWhatIsRight(String options, String message) {
    // When, Then
    assertThatThrownBy(() -> parse(options))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
