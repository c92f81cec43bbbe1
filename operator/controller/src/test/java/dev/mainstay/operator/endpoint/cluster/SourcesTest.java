package dev.mainstay.operator.endpoint.cluster;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.Resync;
import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.api.config.BaseConfigurationService;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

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
      assertThat(new Sources(context, "mainstay-system", new Nodes(client), observer).list())
          .hasAtLeastOneElementOfType(Resync.class);
    }
  }
}
