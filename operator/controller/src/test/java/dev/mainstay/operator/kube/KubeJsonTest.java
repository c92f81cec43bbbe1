package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.WatchEvent;
import org.junit.jupiter.api.Test;

class KubeJsonTest {
  private final KubeJson json = new KubeJson();

  @Test
  void podOfWatchHasEverythingExceptManagedFields() {
    // When
    Pod pod =
        watched(
            """
            "metadata": {"name": "lb-a", "managedFields": [{"manager": "kubelet"}]},
            "spec": {"nodeName": "cp-1"}
            """);

    // Then
    assertThat(pod.getSpec().getNodeName()).isEqualTo("cp-1");
    assertThat(pod.getMetadata().getManagedFields()).isEmpty();
    assertThat(json.asJson(pod)).contains("lb-a").doesNotContain("managedFields");
  }

  @Test
  void fieldOfALaterReleaseIsIgnored() {
    // When
    ControlPlaneEndpointStatus status =
        json.unmarshal("{\"holder\": \"cp-1\", \"later\": 1}", ControlPlaneEndpointStatus.class);

    // Then
    assertThat(status.holder()).isEqualTo("cp-1");
  }

  /** Takes the same two steps as the client. */
  private Pod watched(String fields) {
    String event =
        "{\"object\": {\"apiVersion\": \"v1\", \"kind\": \"Pod\", %s}}".formatted(fields);
    return json.convertValue(json.unmarshal(event, WatchEvent.class).getObject(), Pod.class);
  }
}
