package dev.mainstay.operator.runtime.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.junit.jupiter.api.Test;

class SeenLeaseTest {
  @Test
  void serverThatRefusesTwoConnectionsIsLost() {
    // Given
    Config closedPort =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://127.0.0.1:1")
            .withRequestRetryBackoffLimit(0)
            .build();
    try (var client = new KubernetesClientBuilder().withConfig(closedPort).build()) {
      var lease =
          new SeenLease(
              "mainstay-system", LeaderElection.LEASE, "replica", LeaseTimes.DEFAULT, _ -> {});

      // When
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> lease.get(client)).isInstanceOf(KubernetesClientException.class);
      }

      // Then
      assertThat(lease.serverLost()).isTrue();
    }
  }
}
