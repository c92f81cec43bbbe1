package dev.mainstay.e2e.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownFailuresTest {
  private static final KnownFailures KNOWN =
      KnownFailures.parse(
          "# a comment\nalways | finalizer | none is set\nsometimes | affinity | by chance\n");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          passed  | failed   | passed  | ''
          passed  | failed   | failed  | ''
          failed  | failed   | passed  | Unexpectedly failed: ports
          skipped | failed   | passed  | Unexpectedly skipped: ports
          passed  | timedout | passed  | Unexpectedly timedout: a finalizer
          passed  | passed   | passed  | Listed, but passed: a finalizer
          skipped | skipped  | skipped | No test ran.
          """)
  void onlyTheListedTestsMayFail(String ports, String finalizer, String affinity, String expected) {
    // Given
    var specs =
        List.of(
            new Spec("ports", ports),
            new Spec("a finalizer", finalizer),
            new Spec("affinity", affinity));

    // When
    List<String> surprises = KNOWN.surprises(specs);

    // Then
    assertThat(String.join("\n", surprises)).isEqualTo(expected);
  }

  @Test
  void entryWithoutATestIsASurprise() {
    // When
    List<String> surprises = KNOWN.surprises(List.of(new Spec("affinity", "passed")));

    // Then
    assertThat(surprises).containsExactly("Listed, but there is no such test: finalizer");
  }

  @Test
  void narrowedRunIsJudgedOnlyByTheChosenTests() {
    // Given
    String report =
        """
        <testsuites><testsuite>
          <testcase name="[Feature:LoadBalancer] a finalizer" status="skipped"/>
          <testcase name="[Feature:LoadBalancer] affinity" status="failed"/>
          <testcase name="[Feature:LoadBalancer] ports" status="skipped"/>
        </testsuite></testsuites>
        """;

    // When
    List<Spec> specs = Spec.of(report, Pattern.compile("affinity|ports"));

    // Then
    assertThat(KNOWN.about(specs).surprises(specs)).containsExactly("Unexpectedly skipped: ports");
  }

  @Test
  void committedListExplainsAFailureInAReport() throws IOException {
    // Given
    var known = KnownFailures.parse(Files.readString(Checkout.root().resolve(KnownFailures.FILE)));
    String report =
        """
        <testsuites><testsuite>
          <testcase name="[SynchronizedBeforeSuite]" status="passed"/>
          <testcase name="[It] [sig-apps] Job should run" status="skipped"/>
          <testcase name="[It] [sig-network] LoadBalancers [Feature:LoadBalancer] should handle load balancer cleanup finalizer for service [Slow]" status="failed"/>
        </testsuite></testsuites>
        """;

    // When
    List<String> lines =
        Spec.of(report, Pattern.compile("")).stream().map(known::describe).toList();

    // Then
    assertThat(lines)
        .singleElement()
        .asString()
        .startsWith(
            "failed   LoadBalancers should handle load balancer cleanup finalizer for service\n")
        .contains("known: Mainstay sets no finalizer");
  }
}
