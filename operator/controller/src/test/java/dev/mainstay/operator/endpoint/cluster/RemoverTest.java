package dev.mainstay.operator.endpoint.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.cluster.Remover.RemovalMemory;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.EndpointFacts.NamedServer;
import dev.mainstay.operator.endpoint.keepalived.KeepalivedProvider;
import dev.mainstay.operator.kube.KubeEventRecorder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoverTest {
  /** Otherwise the node keeps an address that the cluster may not use at all. */
  @Test
  void operatorThatHasJustStartedResolvesTheNameOfTheClusterFirst() {
    // Given
    EndpointFacts seen =
        new SnapshotBuilder(Specs.with("deletionPolicy: Delete"))
            .servers(new NamedServer(NamedServer.KUBEADM, "cp.example.com:6443"))
            .build();
    seen.endpoint().getMetadata().setFinalizers(List.of(Remover.FINALIZER));

    // When: there is no API server, so any write would fail
    Config nowhere = new ConfigBuilder(Config.empty()).withMasterUrl("http://127.0.0.1:1").build();
    try (var client = new KubernetesClientBuilder().withConfig(nowhere).build()) {
      var events = new KubeEventRecorder(client, "operator", Clock.systemUTC());
      var provider = new KeepalivedProvider();
      var applier =
          new Applier(
              client,
              "mainstay-system",
              new ObjectMapper(),
              Clock.systemUTC(),
              (spec, config) -> provider);
      var remover = new Remover(client, "mainstay-system", events, applier);

      // Then
      assertThat(remover.removeNext(seen, new RemovalMemory(() -> 0), Plans.settings(), provider))
          .hasValueSatisfying(message -> assertThat(message).contains(NamedServer.KUBEADM));
    }
  }
}
