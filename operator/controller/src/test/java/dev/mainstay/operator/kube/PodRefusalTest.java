package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodRefusalTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          MESSAGE | WAITS | REMEDY
          failed quota: q: must specify limits.cpu for: haproxy | true | Remove limits.cpu
          violates PodSecurity "baseline:latest": host namespaces | true | Label namespace ns
          failed calling webhook "a.example.com": connection refused | true | Repair that webhook
          ValidatingAdmissionPolicy 'p' with binding 'b' denied request | true | Allow the
          exceeded quota: q, requested: pods=1, used: pods=12, limited: pods=12 | false | Raise
          exceeded quota: q, requested: pods=1, used: pods=12, limited: pods=9 | true | Raise
          exceeded quota: q, requested: cpu=50m,memory=32Mi, used: cpu=990m,memory=1000Mi, limited: cpu=1,memory=1Gi | false | Raise
          exceeded quota: q, requested: cpu=50m,memory=32Mi, used: cpu=990m,memory=2Gi, limited: cpu=1,memory=900Mi | true | Raise
          User "u" cannot create resource "pods" in API group "" | false | Allow the
          """)
  void rolloutWaitsOnlyForWhatADeletionCannotCure(String cause, boolean waits, String remedy) {
    // Given
    String message = "pods \"lb-x7k2p\" is forbidden: " + cause;

    // Then
    assertThat(PodRefusal.outlastsDeletion(message)).isEqualTo(waits);
    assertThat(PodRefusal.explained(message, "ns")).contains(cause, remedy).doesNotContain("x7k2p");
  }
}
