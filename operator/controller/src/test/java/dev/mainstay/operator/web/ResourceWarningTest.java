package dev.mainstay.operator.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.EndpointSamples;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceWarningTest {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          condition,                 status,  reason,                  shown
          Ready,                     False,   PortTaken,               1
          CertificateCoversEndpoint, False,   AddressNotInCertificate, 1
          CertificateCoversEndpoint, Unknown, NotObserved,             0
          ColdStartSafe,             False,   KubeletNeedsVirtualIP,   1
          TokensAccepted,            False,   KeysDiffer,              1
          BackendsHealthy,           False,   AnonymousAccessOff,      1
          BackendsHealthy,           False,   SomeDoNotAnswer,         0
          FaultTolerant,             False,   ConnectionLimit,         1
          FaultTolerant,             False,   NoNodeToSpare,           0
          ClusterUsesEndpoint,       False,   OtherServerNamed,        0
          Stalled,                   False,   NotStalled,              0
          """)
  void pageGetsTheFaultsThatItsProbesDoNotSee(
      String type, String status, String reason, int shown) {
    // Given
    var endpoint = new ControlPlaneEndpoint();
    endpoint.setMetadata(new ObjectMetaBuilder().withName("main").build());
    endpoint.setStatus(
        EndpointSamples.status(null, new Condition(type, status, reason, "Do this.", 1, "")));

    // When
    List<ResourceWarning> found = ResourceWarning.ofConditions(List.of(endpoint));

    // Then
    assertThat(found)
        .hasSize(shown)
        .allMatch(one -> one.text().equals("ControlPlaneEndpoint main, " + reason + ": Do this."));
  }
}
