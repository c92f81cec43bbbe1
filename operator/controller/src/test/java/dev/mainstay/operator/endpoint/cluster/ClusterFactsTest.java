package dev.mainstay.operator.endpoint.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.mainstay.operator.endpoint.LocalServer;
import dev.mainstay.operator.endpoint.LocalServer.Page;
import dev.mainstay.operator.protocol.net.IpPrefix;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses an HTTP server that answers like an API server. */
class ClusterFactsTest {
  private static final String SLICES =
      "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
  private static final String RANGES = "/apis/networking.k8s.io/v1/servicecidrs";
  private static final String SERVICE = "/api/v1/namespaces/default/services/kubernetes";

  private final Map<String, String> answers = new ConcurrentHashMap<>();
  @AutoClose private final LocalServer server = new LocalServer(0, "/", this::answer);
  @AutoClose private final KubernetesClient client = server.kubernetesClient();

  /** Kubernetes 1.31 and 1.32 serve ServiceCIDRs only if that is enabled. */
  @ParameterizedTest(name = "ServiceCIDRs are served: {0}")
  @CsvSource({"true, 10.96.0.0/16", "false, 10.96.0.1/32"})
  void serviceAddressOfApiServerIsKnownWithoutServiceCidrs(boolean served, IpPrefix range) {
    // Given
    answers.put(SLICES, "{\"items\":[{\"ports\":[{\"port\":6443}]}]}");
    answers.put(
        SERVICE,
        "{\"kind\":\"Service\",\"apiVersion\":\"v1\",\"spec\":{\"clusterIPs\":[\"10.96.0.1\"]}}");
    answers.put(
        served ? RANGES : "/not-served", "{\"items\":[{\"spec\":{\"cidrs\":[\"10.96.0.0/16\"]}}]}");

    // When
    ClusterFacts.Facts facts = new ClusterFacts(client, () -> 0).now(Optional::empty);

    // Then
    assertThat(facts.apiPort()).isEqualTo(6443);
    assertThat(facts.serviceRanges()).containsExactly(range);
  }

  /**
   * The time is monotonic. With the system clock, a clock that was set back would stop the reads.
   */
  @Test
  void factsAreReadAgainAfterFiveMinutes() {
    // Given
    answers.put(RANGES, "{\"items\":[]}");
    var nanos = new AtomicLong(Long.MAX_VALUE);
    var facts = new ClusterFacts(client, nanos::get);
    List<Integer> ports = new ArrayList<>();

    // When
    for (int seconds : new int[] {0, 299, 2}) {
      nanos.addAndGet(Duration.ofSeconds(seconds).toNanos()); // overflows, as it may
      answers.put(
          SLICES, "{\"items\":[{\"ports\":[{\"port\":%d}]}]}".formatted(6443 + ports.size()));
      ports.add(facts.now(Optional::empty).apiPort());
    }

    // Then
    assertThat(ports).containsExactly(6443, 6443, 6445);
  }

  @Test
  void editedServiceDoesNotReplaceAKnownPortWhileTheSliceIsEmpty() {
    // Given
    answers.put(RANGES, "{\"items\":[]}");
    answers.put(SLICES, "{\"items\":[{\"ports\":[{\"port\":6443}]}]}");
    answers.put(SERVICE, "{\"spec\":{\"ports\":[{\"targetPort\":6444}]}}");
    var nanos = new AtomicLong();
    var facts = new ClusterFacts(client, nanos::get);
    var _ = facts.now(Optional::empty);

    // When
    answers.put(SLICES, "{\"items\":[{}]}");
    nanos.addAndGet(Duration.ofHours(1).toNanos());

    // Then
    assertThat(facts.now(Optional::empty).apiPort()).isEqualTo(6443);
  }

  private Page answer(HttpExchange request) {
    String body = answers.get(request.getRequestURI().getPath());
    return body == null ? new Page(404, "{\"kind\":\"Status\",\"code\":404}") : new Page(200, body);
  }
}
