package dev.mainstay.operator.runtime.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The e2e tests check the real output of the JVM in the operator's image. */
class AotCacheTest {
  @ParameterizedTest(name = "{0}, {1}: complains {2}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          ARGUMENT,               MODE,                                    COMPLAINS
          -Xmx48m,                mixed mode,                              false
          -Xmx48m,                'mixed mode, sharing',                   false
          -XX:AOTCache=/app/x.aot,'mixed mode, emulated-client, sharing',  false
          -XX:AOTCache=/app/x.aot,'mixed mode, emulated-client',           true
          """)
  void warnsOnlyIfGivenCacheIsNotUsed(String argument, String mode, boolean complains) {
    // When
    Optional<String> complaint = AotCache.complaint(List.of("-Xmn6m", argument), mode);

    // Then
    assertThat(complaint.isPresent()).isEqualTo(complains);
    assertThat(complaint.orElse("AOT cache /app/x.aot does")).contains("AOT cache /app/x.aot does");
  }
}
