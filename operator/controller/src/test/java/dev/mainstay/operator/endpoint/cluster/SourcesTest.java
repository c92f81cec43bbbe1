package dev.mainstay.operator.endpoint.cluster;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.kube.Resync;
import dev.mainstay.operator.training.StandInApi;
import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.api.config.BaseConfigurationService;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourcesTest {
  @ControllerConfiguration
  private static final class Any implements Reconciler<ControlPlaneEndpoint> {
    @Override
    public UpdateControl<ControlPlaneEndpoint> reconcile(
        ControlPlaneEndpoint endpoint, Context<ControlPlaneEndpoint> context) {
      return UpdateControl.noUpdate();
    }
  }

  @Test
  void replicaIsKnownByItsIpv4AddressWhereIpv6IsTheFirstFamily() {
    // Given
    var status =
        new PodStatusBuilder()
            .withHostIP("fd00::11")
            .withHostIPs(new HostIP("fd00::11"), new HostIP("192.0.2.11"))
            .build();

    // Then
    assertThat(Sources.hostAddress(status)).contains(ip("192.0.2.11"));
  }

  /**
   * The operator can miss the event of an endpoint that is deleted and immediately recreated. The
   * resync finds it.
   */
  @Test
  void periodicResyncIsAnEventSource() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        KubernetesClient client =
            new KubernetesClientBuilder().withConfig(Config.empty()).build()) {
      // Given
      var observer = EndpointSamples.observer(threads);
      var context =
          new EventSourceContext<>(
              null,
              new BaseConfigurationService().getConfigurationFor(new Any()),
              client,
              ControlPlaneEndpoint.class);

      // Then
      assertThat(
              new Sources(context, "mainstay-system", new Nodes(client), observer, Pace.DEFAULT)
                  .list())
          .hasAtLeastOneElementOfType(Resync.class);
    }
  }

  /** A replica is sent the token, and its observations are believed. */
  @Test
  void mirrorPodWithTheOperatorsLabelsIsNoReplica(@TempDir Path folder) throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        var api = new StandInApi(folder);
        KubernetesClient client = api.client()) {
      // Given
      client.resource(replica("192.0.2.11", Map.of())).create();
      client.resource(replica("192.0.2.21", Map.of("kubernetes.io/config.mirror", ""))).create();
      var configuration =
          ConfigurationService.newOverriddenConfigurationService(
                  overrider -> overrider.withKubernetesClient(client))
              .getConfigurationFor(new Any());
      var context =
          new EventSourceContext<>(null, configuration, client, ControlPlaneEndpoint.class);
      var sources =
          new Sources(
              context,
              "mainstay-system",
              new Nodes(client),
              EndpointSamples.observer(threads),
              Pace.DEFAULT);
      var pods =
          (InformerEventSource<?, ?>)
              sources.list().stream()
                  .filter(s -> s.name().equals("pods"))
                  .findFirst()
                  .orElseThrow();
      configure(pods, configuration);

      // When
      pods.start();

      // Then
      try {
        assertThat(sources.replicaAddresses()).containsExactly(ip("192.0.2.11"));
      } finally {
        pods.stop();
      }
    }
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the setter names the wrong type of resource
  private static void configure(
      InformerEventSource source,
      io.javaoperatorsdk.operator.api.config.ControllerConfiguration<?> configuration) {
    source.setControllerConfiguration(configuration);
  }

  private static Pod replica(String address, Map<String, String> annotations) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(address)
        .withNamespace("mainstay-system")
        .withLabels(Map.of(Labels.NAME, Labels.MAINSTAY, Labels.COMPONENT, "operator"))
        .withAnnotations(annotations)
        .endMetadata()
        .withNewStatus()
        .withHostIP(address)
        .endStatus()
        .build();
  }
}
