package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.CONFIG_MAPS;
import static dev.mainstay.operator.runtime.OperatorLoop.DAEMON_SETS;
import static dev.mainstay.operator.runtime.OperatorLoop.PODS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.operator.endpoint.LocalServer;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.training.Refusal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/**
 * A pool from its creation to its deletion, in the whole operator. Its only node is cp-1, whose
 * agent runs each configuration at once and holds each address in use.
 */
@Execution(CONCURRENT)
class PoolLoopTest {
  private static final String POOLS = "/apis/mainstay.dev/v1alpha1/addresspools";
  private static final String SERVICES = "/api/v1/namespaces/default/services";
  private static final String OPERAND = "mainstay-pool-main";
  private static final String POOL =
      """
      {'apiVersion': 'mainstay.dev/v1alpha1', 'kind': 'AddressPool', 'metadata': {'name': 'main'},
       'spec': {'addresses': ['192.0.2.200/30'], 'nodeSelector': {'matchLabels': {'lb': 'yes'}}}}""";

  private final AtomicBoolean toldOfConfig = new AtomicBoolean();

  @Test
  void serviceGetsItsAddressAfterTheLedgerAndDeletionLeavesNothing(@TempDir Path folder)
      throws Exception {
    try (var loop = new OperatorLoop(folder);
        var _ =
            new LocalServer(
                new PoolSlot(0).statusPort(),
                "/status",
                asked -> report(loop, asked.getRequestURI().getQuery()))) {
      // Given
      var user = new User(loop);
      loop.objects().delete(OperatorLoop.ENDPOINTS, "main");
      user.patch(User.NODES, "cp-1", "{'metadata': {'labels': {'lb': 'yes'}}}");
      user.put(POOLS, POOL);
      loop.start(Map.of("MAINSTAY_ADDRESS_POOLS", "class", "MAINSTAY_SELINUX_TYPE", "spc_t"));
      loop.awaitCondition(POOLS, "Ready", "True AsExpected");
      loop.eventually(() -> assertThat(toldOfConfig).isTrue());
      assertOutdatedPodWaitsForAdmission(user);
      assertThat(
              loop.versions(DAEMON_SETS, OPERAND)
                  .getLast()
                  .at("/spec/template/spec/securityContext/seLinuxOptions/type")
                  .asText())
          .isEqualTo("spc_t");

      // When another leader seems to write the ledger
      try (Refusal conflict = loop.refuse(Integer.MAX_VALUE, "PATCH", "configmaps", 409)) {
        user.put(
            SERVICES,
            """
            {'apiVersion': 'v1', 'kind': 'Service', 'metadata': {'name': 'main', 'namespace': 'default'},
             'spec': {'type': 'LoadBalancer', 'loadBalancerClass': 'mainstay.dev/vrrp', 'ports': [{'port': 80}]}}""");
        loop.eventually(() -> assertThat(conflict.refused()).isGreaterThan(1));

        // Then
        assertThat(loop.versions(SERVICES, "main")).hasSize(1);
      }

      // When the ledger can be written, then
      loop.awaitCondition(SERVICES, "mainstay.dev/AddressAssigned", "True Assigned");
      assertThat(
              loop.versions(SERVICES, "main")
                  .getLast()
                  .at("/status/loadBalancer/ingress/0/ip")
                  .asText())
          .isEqualTo("192.0.2.200");
      loop.eventually(
          () ->
              assertThat(loop.conditions(SERVICES).get("mainstay.dev/AddressHeld"))
                  .startsWith("True"));
      loop.eventually(() -> assertThat(loop.events()).containsOnlyOnce("Normal Service Assigned"));

      // When annotations are mistyped
      String mistake = "{'metadata': {'annotations': {'mainstay.dev/pol': 'main'}}}";
      user.patch(SERVICES, "main", mistake);
      user.patch(POOLS, "main", mistake);

      // Then
      loop.eventually(
          () ->
              assertThat(loop.events())
                  .containsOnlyOnce(
                      "Warning Service UnknownAnnotation",
                      "Warning AddressPool UnknownAnnotation"));

      // When a later release has written the pool and its ledger
      user.patch(POOLS, "main", "{'spec': {'failover': {'profile': 'Instant'}}}");
      loop.awaitCondition(POOLS, "Stalled", "True SpecUnreadable");
      String stored = loop.objects().get(CONFIG_MAPS, OPERAND).orElseThrow().toString();
      var frozen = loop.objects().put(CONFIG_MAPS, stored.replace("Balanced", "Instant"));
      user.put(
          SERVICES,
          """
          {'apiVersion': 'v1', 'kind': 'Service', 'metadata': {'name': 'new', 'namespace': 'default'},
           'spec': {'type': 'LoadBalancer', 'loadBalancerClass': 'mainstay.dev/vrrp', 'ports': [{'port': 80}]}}""");

      // Then it neither gives nor takes an address
      loop.eventually(
          () ->
              assertThat(loop.objects().get(SERVICES, "new").orElseThrow().toString())
                  .contains("PoolNotReady", "spec.failover.profile"));
      assertThat(loop.objects().get(CONFIG_MAPS, OPERAND)).contains(frozen);
      assertThat(loop.conditions(SERVICES))
          .containsEntry("mainstay.dev/AddressAssigned", "True Assigned")
          .containsKey("mainstay.dev/AddressHeld");
      loop.objects().delete(SERVICES, "new");
      user.patch(POOLS, "main", "{'spec': {'failover': null}}");

      assertUndoneDeletionKeepsTheAddress(user);

      // When the pool is deleted while it is in use
      deleteInUse(loop);

      // Then
      assertThat(loop.names(DAEMON_SETS)).contains(OPERAND);

      // When its last Service is deleted
      loop.objects().delete(SERVICES, "main");

      // Then
      loop.eventually(() -> assertThat(loop.names(POOLS)).isEmpty());
      assertThat(loop.names(DAEMON_SETS)).doesNotContain(OPERAND);
      assertThat(loop.names(CONFIG_MAPS)).doesNotContain(OPERAND);
    }
  }

  private static void deleteInUse(OperatorLoop loop) {
    loop.eventually(
        () ->
            assertThat(loop.versions(POOLS, "main").getLast().at("/metadata/finalizers"))
                .hasSize(1));
    loop.objects().delete(POOLS, "main");
    loop.awaitCondition(POOLS, "Stalled", "True AddressesInUse");
  }

  /** Follows the message of a pool that is being deleted. */
  private static void assertUndoneDeletionKeepsTheAddress(User user) {
    // Given
    OperatorLoop loop = user.loop();
    deleteInUse(loop);
    String patch =
        loop.versions(POOLS, "main").getLast().findValuesAsText("message").stream()
            .filter(message -> message.contains("kubectl patch addresspool main"))
            .map(message -> message.replaceFirst(".* -p '(.*)'$", "$1"))
            .findFirst()
            .orElseThrow();
    var daemonSet = loop.objects().get(DAEMON_SETS, OPERAND).orElseThrow();
    PoolConfig before = config(loop.versions(CONFIG_MAPS, OPERAND).getLast());
    int configs = loop.versions(CONFIG_MAPS, OPERAND).size();
    int services = loop.versions(SERVICES, "main").size();

    // When the finalizer is removed, and the operator runs a round without the resource
    user.patch(POOLS, "main", patch);
    assertThat(loop.names(POOLS)).isEmpty();
    user.put(
        SERVICES,
        """
        {'apiVersion': 'v1', 'kind': 'Service', 'metadata': {'name': 'late', 'namespace': 'default',
          'annotations': {'mainstay.dev/pool': 'main'}},
         'spec': {'type': 'LoadBalancer', 'loadBalancerClass': 'mainstay.dev/vrrp', 'ports': [{'port': 80}]}}""");
    loop.eventually(
        () ->
            assertThat(loop.versions(SERVICES, "late").getLast().toString())
                .contains("undo the deletion"));
    user.put(POOLS, POOL);

    // Then the new Service gets an address, and the old one has never lost its own
    loop.awaitCondition(POOLS, "Ready", "True AsExpected");
    loop.eventually(
        () -> assertThat(address(loop.versions(SERVICES, "late").getLast())).isNotEmpty());
    assertThat(loop.versions(SERVICES, "main").stream().skip(services - 1))
        .extracting(PoolLoopTest::address)
        .containsOnly("192.0.2.200");
    assertThat(loop.versions(CONFIG_MAPS, OPERAND).stream().skip(configs))
        .extracting(PoolLoopTest::config)
        .isNotEmpty()
        .allSatisfy(
            config -> {
              assertThat(config.uses()).containsAll(before.uses());
              assertThat(config.instances()).contains(before.instances().getFirst());
            });
    assertThat(loop.objects().get(DAEMON_SETS, OPERAND)).contains(daemonSet);
    loop.objects().delete(SERVICES, "late");
  }

  private static String address(JsonNode service) {
    return service.at("/status/loadBalancer/ingress/0/ip").asText();
  }

  private static PoolConfig config(JsonNode configMap) {
    return PoolConfig.read(configMap.at("/data/" + PoolConfig.KEY).asText());
  }

  private static void assertOutdatedPodWaitsForAdmission(User user) {
    OperatorLoop loop = user.loop();
    String pod = OPERAND + "-1";
    String outdated = "{'metadata': {'annotations': {'%s': 'old'}}}".formatted(Labels.CONFIG_HASH);
    try (Refusal dryRuns = loop.refuse(Integer.MAX_VALUE, "POST", "pods", 403)) {
      user.patch(PODS, pod, outdated);
      user.patch(POOLS, "main", "{'spec': {'addresses': ['192.0.2.200/29']}}"); // starts a round
      loop.awaitCondition(POOLS, "Stalled", "True PodRefused");
      assertThat(dryRuns.refused()).isPositive();
      assertThat(loop.names(PODS)).contains(pod);
    }
    loop.skip(Duration.ofSeconds(10), () -> assertThat(loop.names(PODS)).doesNotContain(pod));
    loop.awaitCondition(POOLS, "Ready", "True AsExpected");
  }

  private LocalServer.Page report(OperatorLoop loop, String query) {
    Optional<String> text =
        loop.objects().get(CONFIG_MAPS, OPERAND).map(m -> m.at("/data/" + PoolConfig.KEY).asText());
    toldOfConfig.compareAndSet(
        false,
        text.map(t -> "config=" + ConfigHash.of(t)).filter(q -> q.equals(query)).isPresent());
    var report =
        new PoolReport(
            "cp-1",
            text.map(ConfigHash::of).orElse(""),
            "",
            false,
            List.of(new PoolReport.Nic("eth0", List.of(IpPrefix.of("192.0.2.11/24")), List.of())),
            text.stream()
                .flatMap(config -> PoolConfig.read(config).uses().stream())
                .map(use -> new PoolReport.Address(use.address(), State.HOLDS, ""))
                .toList());
    return new LocalServer.Page(200, report.text());
  }
}
