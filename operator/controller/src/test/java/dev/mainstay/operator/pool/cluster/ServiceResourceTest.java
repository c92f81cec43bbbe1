package dev.mainstay.operator.pool.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.KubeJson;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.pool.Services;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.pool.assign.AddressRequest;
import dev.mainstay.operator.pool.assign.Request;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.WatchEvent;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceResourceTest {
  /** Kubernetes allows 256 KiB for all annotations of an object. */
  private static final int LARGEST = 262_000;

  private static final List<String> ANNOTATIONS =
      List.of(
          Labels.ADDRESSES,
          AddressRequest.POOL,
          AddressRequest.SHARING_KEY,
          "metallb.io/loadBalancerIPs",
          "kube-vip.io/loadbalancerIPs");
  private static final KubeJson JSON = new KubeJson();

  @BeforeAll
  static void register() {
    JSON.registerKubernetesResource(ServiceResource.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "address=192.0.2.200 pool=lan key=a ports=53/UDP,443",
        "local=web dualStack=Require status=192.0.2.7",
        "loadBalancerIP=192.0.2.9 metallb.universe.tf/allow-shared-ip=a"
      })
  void keepsAllThatDecides(String words) {
    Service service = Services.of("web", words);

    assertThat(Request.of(watched(service))).isEqualTo(Request.of(service));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void largestTextIsCutAndHarmsOnlyItsService(long seed) {
    // Given
    var random = new SplittableRandom(seed);
    String key = ANNOTATIONS.get(random.nextInt(ANNOTATIONS.size()));
    String filler = List.of(" ", ",", ":", "1", "<", "%", "\n").get(random.nextInt(7));
    Service large = Services.of("large", "");
    large.getMetadata().getAnnotations().put(key, "1" + filler.repeat(LARGEST) + "1");
    var sim = new SimulatedPools().pool("lan", "addresses: [192.0.2.200]").settle();

    // When
    sim.services.put("large", watched(large));
    sim.service("web", "").settle();

    // Then
    assertThat(JSON.asJson(sim.services.get("large")))
        .hasSizeLessThan(3000)
        .contains(key + " has more than 1024 characters");
    assertThat(sim.events).containsOnlyOnce("large InvalidRequest");
    assertThat(sim.outcome("web")).isEqualTo("Assigned 192.0.2.200");
  }

  @ParameterizedTest
  @CsvSource({"1, mainstay.dev/vrrp, 160000", "2, , 160000", "3, example.com/other, 300"})
  void largestObjectIsKeptSmall(long seed, @Nullable String balancer, int mostKept) {
    // Given about 1.5 MiB
    var random = new Random(seed);
    Service service = Services.of("web", ports(10_000) + " loadBalancerIP=" + "1".repeat(LARGEST));
    service.getSpec().setLoadBalancerClass(balancer);
    service.getSpec().setSelector(entries(random));
    service.getMetadata().setLabels(entries(random));
    service.getMetadata().setAnnotations(entries(random));
    service.getMetadata().setAdditionalProperty("k".repeat(LARGEST), "a key of managed fields");

    // When, then
    assertThat(JSON.asJson(watched(service))).hasSizeLessThan(mostKept);
  }

  @Test
  void longSelectorsCanStillBeCompared() {
    assertThat(keptSelector("a")).isEqualTo(keptSelector("a")).isNotEqualTo(keptSelector("b"));
  }

  @ParameterizedTest
  @CsvSource({"5000, Assigned 192.0.2.200", "5001, InvalidRequest"})
  void newServiceHasALimitOfPorts(int count, String outcome) {
    var sim = new SimulatedPools().pool("lan", "addresses: [192.0.2.200]").settle();

    sim.service("web", ports(count)).services.replaceAll((_, whole) -> watched(whole));

    assertThat(sim.settle().outcome("web")).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({
    "5999, a, Assigned 192.0.2.200",
    "6000, b, Assigned 192.0.2.200",
    "6000, a, InvalidRequest"
  })
  void allPortsOfAServiceWithAnAddressCount(int count, String neighboursKey, String outcome) {
    // Given
    var sim = new SimulatedPools().pool("lan", "addresses: [192.0.2.200/31]").settle();
    sim.service("web", "key=a").service("neighbour", "ports=6000 key=" + neighboursKey).settle();

    // When
    sim.service("web", "key=a " + ports(count)).services.replaceAll((_, whole) -> watched(whole));
    sim.settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo(outcome);
    assertThat(sim.outcome("neighbour")).startsWith("Assigned");
  }

  @Test
  void portsThatWereNotReadCannotTakeThoseOfANeighbour() {
    // Given a Service that has its lease, but not yet its status
    var sim = new SimulatedPools().pool("lan", "addresses: [192.0.2.200]").settle();
    sim.service("neighbour", "ports=6000 key=a").service("web", "key=a").settle();
    sim.services.get("web").setStatus(null);

    // When
    sim.service("web", "key=a " + ports(6000)).services.replaceAll((_, whole) -> watched(whole));
    sim.settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo("InvalidRequest");
    assertThat(sim.outcome("neighbour")).isEqualTo("Assigned 192.0.2.200");
  }

  @Test
  void portsOfAPoolFitIntoItsConfigMap() {
    // Given
    var sim = new SimulatedPools().pool("lan", "addresses: [192.0.2.200-192.0.2.231]").settle();
    IntStream.range(0, 17).forEach(i -> sim.service("large-" + i, ports(5000)));

    // When
    var _ = sim.service("web", "").round();

    // Then
    assertThat(sim.events).contains("large-15 Assigned", "large-16 PoolFull", "web Assigned");
    assertThat(sim.config("lan").text().length()).isLessThan(1_000_000);
  }

  private static Map<String, String> keptSelector(String app) {
    Service service = Services.of("web", "");
    service.getSpec().setSelector(entries(new Random(1)));
    service.getSpec().getSelector().put("app", app);
    return watched(service).getSpec().getSelector();
  }

  private static Map<String, String> entries(Random random) {
    Map<String, String> entries = new TreeMap<>();
    random
        .longs(4000, 0, Long.MAX_VALUE)
        .forEach(n -> entries.put("mainstay.dev/" + n, "v".repeat(Math.floorMod(n, 64))));
    return entries;
  }

  private static String ports(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(String::valueOf)
        .collect(Collectors.joining(",", "ports=", ""));
  }

  private static Service watched(Service service) {
    String event = JSON.asJson(new WatchEvent(service, "ADDED"));
    return ((ServiceResource) JSON.unmarshal(event, WatchEvent.class).getObject()).service();
  }
}
