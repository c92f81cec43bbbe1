package dev.mainstay.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.KubeJson;
import dev.mainstay.operator.training.StandInCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ApiServersTest {
  /** The stand-in listens on 127.0.0.1 only. */
  @ParameterizedTest
  @ValueSource(strings = {"::1", "no address"})
  void unusableAddressIsSkipped(String first, @TempDir Path folder) throws Exception {
    try (var cluster = new StandInCluster(folder)) {
      // Given
      Map<String, String> env = cluster.environment();
      int port = Settings.from(env).apiPort();
      Config base =
          new ConfigBuilder(Config.empty())
              .withMasterUrl("https://localhost:" + port)
              .withCaCertFile(env.get("KUBERNETES_CERTS_CA_FILE"))
              .build();
      var servers =
          new ApiServers(
              base,
              () -> List.of(first, "127.0.0.1"),
              port,
              Thread::startVirtualThread,
              new KubeJson());

      // When
      try (KubernetesClient client = servers.connect().orElseThrow()) {
        // Then
        assertThat(client.getMasterUrl().getHost()).isEqualTo("127.0.0.1");
      }
    }
  }
}
