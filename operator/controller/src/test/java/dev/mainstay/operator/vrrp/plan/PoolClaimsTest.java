package dev.mainstay.operator.vrrp.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.status.Verdict;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PoolClaimsTest {
  private static final IpAddress ADDRESS = IpAddress.of("192.0.2.200");
  private static final String CONFIG =
      new PoolConfig(
              new PoolSlot(0),
              100,
              List.of(),
              List.of(new Instance(ADDRESS, 255, List.of())),
              List.of())
          .text();

  @Test
  void endpointIsRefusedTheAddressesAndRouterIdsOfAPool() {
    // When
    var claims = PoolClaims.of(List.of(configMap(Labels.POOL, CONFIG)));

    // Then
    assertThat(claims.routerIdsAnd(Set.of(7))).containsExactlyInAnyOrder(7, 255);
    assertThat(claims.leaveFree("main", List.of(IpAddress.of("192.0.2.100"))))
        .isEqualTo(new Verdict.Allow());
    assertThat(claims.leaveFree("main", List.of(ADDRESS)))
        .isInstanceOfSatisfying(
            Verdict.Reject.class,
            reject -> assertThat(reject.message()).contains("192.0.2.200", "AddressPool lan"));
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.250, false", "192.0.2.127, true", "2001:db8::5, true"})
  void endpointMayLieWithinAnIpv6RangeOnly(IpAddress address, boolean allowed) {
    // Given
    String config =
        CONFIG.replace("slot=0", "slot=0 ranges=192.0.2.128-192.0.2.255,2001:db8::-2001:db8::ffff");

    // When
    Verdict verdict =
        PoolClaims.of(List.of(configMap(Labels.POOL, config))).leaveFree("main", List.of(address));

    // Then
    assertThat(verdict instanceof Verdict.Allow).isEqualTo(allowed);
  }

  static Stream<ConfigMap> withoutClaims() {
    return Stream.of(
        configMap(Labels.ENDPOINT, CONFIG),
        new ConfigMapBuilder(configMap(Labels.POOL, CONFIG)).withData(Map.of()).build(),
        configMap(Labels.POOL, ""),
        configMap(Labels.POOL, CONFIG.replace("slot=0", "slot=0 ranges=192.0.2.1-fd00::1")),
        configMap(Labels.POOL, CONFIG.replace("end\n", "")),
        configMap(Labels.POOL, CONFIG.replace("slot=0", "slot=9")),
        configMap(Labels.POOL, CONFIG.replace("interval=100", "interval=0")),
        configMap(Labels.POOL, CONFIG.replace("id=255", "id=x")),
        configMap(Labels.POOL, CONFIG.replace("192.0.2.200", "x")));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("withoutClaims")
  void otherOrDamagedConfigMapClaimsNothing(ConfigMap map) {
    assertThat(PoolClaims.of(List.of(map)).configs()).isEmpty();
  }

  private static ConfigMap configMap(String label, String config) {
    return new ConfigMapBuilder()
        .withMetadata(new ObjectMetaBuilder().addToLabels(label, "lan").build())
        .addToData(PoolConfig.KEY, config)
        .build();
  }
}
