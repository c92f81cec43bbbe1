package dev.mainstay.operator.pool.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.mainstay.operator.pool.Services;
import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.training.StandInApi;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

@Execution(CONCURRENT)
class LocalEndpointsTest {
  private static final Request WEB = Request.of(Services.of("web", "local=web"));
  private static final Request NAMESAKE = Request.of(Services.of("web", "namespace=other"));
  private static final Request DNS = Request.of(Services.of("dns", "local=dns"));
  private static final Request MAIL = Request.of(Services.of("mail", ""));

  @Test
  void followsOnlyLocalServicesAndOutlastsAMissingRight(@TempDir Path folder) throws Exception {
    try (var api = new StandInApi(folder);
        KubernetesClient client = api.client();
        var endpoints = new LocalEndpoints(client, _ -> true, () -> {})) {
      // When
      List.of(NAMESAKE, WEB, DNS, MAIL).forEach(service -> createSlice(client, service));

      // Then
      awaitKnown(endpoints, List.of(WEB, MAIL), "shop/web");

      // When the list for one more Service is refused, then
      try (var _ = api.forbid("GET", "endpointslices")) {
        assertThat(endpoints.read(List.of(WEB, DNS))).containsOnlyKeys("shop/web");
      }
      awaitKnown(endpoints, List.of(WEB, DNS), "shop/web", "shop/dns");
      assertThat(endpoints.read(List.of(MAIL))).isEmpty();
    }
  }

  private static void awaitKnown(LocalEndpoints endpoints, List<Request> services, String... keys) {
    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(endpoints.read(services)).containsOnlyKeys(keys));
  }

  private static void createSlice(KubernetesClient client, Request service) {
    var slice =
        new EndpointSliceBuilder()
            .withNewMetadata()
            .withNamespace(service.namespace())
            .withName(service.name() + "-1")
            .addToLabels("kubernetes.io/service-name", service.name())
            .endMetadata()
            .build();
    client.resource(slice).create();
  }
}
