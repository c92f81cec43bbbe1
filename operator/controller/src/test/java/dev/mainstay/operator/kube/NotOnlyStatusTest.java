package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotOnlyStatusTest {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          NEW METADATA                                                        | RECONCILE
          uid: a, generation: 1                                               | false
          uid: a, generation: 2                                               | true
          uid: b, generation: 1                                               | true
          uid: a, generation: 1, annotations: {mainstay.dev/switchover: cp-2} | true
          """)
  void newVersionAloneStartsNoReconcile(String metadata, boolean reconcile) {
    // Given
    var before = endpoint("resourceVersion: '1', uid: a, generation: 1");
    var now = endpoint("resourceVersion: '2', " + metadata);

    // Then
    assertThat(new NotOnlyStatus().accept(now, before)).isEqualTo(reconcile);
  }

  @ParameterizedTest
  @CsvSource({"NoOperatorLeads, true", "RolledOut, false"})
  void withdrawnStatusStartsAReconcile(String reason, boolean reconcile) {
    // Given
    String yaml =
        "metadata: {uid: a}\nstatus: {conditions: [{type: Ready, reason: " + reason + "}]}";
    var now = new KubeJson().unmarshal(yaml, ControlPlaneEndpoint.class);

    // Then
    assertThat(new NotOnlyStatus().accept(now, endpoint("uid: a"))).isEqualTo(reconcile);
  }

  private static ControlPlaneEndpoint endpoint(String metadata) {
    return new KubeJson().unmarshal("metadata: {" + metadata + "}", ControlPlaneEndpoint.class);
  }
}
