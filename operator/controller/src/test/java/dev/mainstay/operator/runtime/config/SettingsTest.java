package dev.mainstay.operator.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.operator.pool.cluster.PoolSettings;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {
  private static final Map<String, String> NEEDED =
      Map.of(
          "POD_NAME", "mainstay-operator-1",
          "POD_NAMESPACE", "mainstay-system",
          "NODE_NAME", "cp-1",
          "HOST_IP", "192.0.2.11",
          "MAINSTAY_DATAPLANE_IMAGE", "example.com/dp:1",
          "MAINSTAY_KUBE_VIP_IMAGE", "example.com/kube-vip:1");

  @Test
  void drainGuardNeedsTheChartsConsent() {
    // Given
    var env = new HashMap<>(NEEDED);
    env.putAll(Map.of("MAINSTAY_MAINTENANCE", "true", "MAINSTAY_IMAGE_PULL_SECRETS", "one"));

    // Then
    assertThat(Settings.from(env).guard().orElseThrow().pullSecrets()).containsExactly("one");
    assertThat(Settings.from(NEEDED).guard()).isEmpty();
  }

  @Test
  void pullSecretsAreOptional() {
    // Given
    var env = new HashMap<>(NEEDED);
    env.put("MAINSTAY_IMAGE_PULL_SECRETS", "one, two");

    // Then
    assertThat(Settings.from(env).pullSecrets()).containsExactly("one", "two");
    assertThat(Settings.from(NEEDED).pullSecrets()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          HOST_IP,    HOST_IPS,              ADDRESS
          fd00::11,   'fd00::11,192.0.2.11', 192.0.2.11
          192.0.2.11, '192.0.2.11,fd00::11', 192.0.2.11
          192.0.2.11, '',                    192.0.2.11
          fd00::11,   fd00::11,              fd00::11
          """)
  void ipv4AddressOfTheNodeIsPreferred(String first, String all, IpAddress expected) {
    // Given
    var env = new HashMap<>(NEEDED);
    env.putAll(Map.of("HOST_IP", first, "HOST_IPS", all));

    // Then
    assertThat(Settings.from(env).hostAddress()).isEqualTo(expected);
    assertThat(Settings.from(env).hostAddresses())
        .startsWith(IpAddress.of(first))
        .contains(expected)
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({"'',", "class, false", "all, true"})
  void addressPoolsAreOffOrServeOneClassOrAlsoServicesWithoutOne(
      String value, Boolean withoutClass) {
    // Given
    var env = new HashMap<>(NEEDED);
    env.put("MAINSTAY_ADDRESS_POOLS", value);

    // Then
    assertThat(Settings.from(env).pools().map(PoolSettings::withoutClass).orElse(null))
        .isEqualTo(withoutClass);
  }

  @Test
  void errorNamesAllWrongVariables() {
    // Given
    var env = new HashMap<>(NEEDED);
    env.remove("POD_NAME");
    env.put("MAINSTAY_HTTP_PORT", "0");
    env.put("MAINSTAY_ADDRESS_POOLS", "true");

    // Then
    assertThatThrownBy(() -> Settings.from(env))
        .hasMessageContaining("POD_NAME is not set")
        .hasMessageContaining("MAINSTAY_ADDRESS_POOLS is neither class nor all")
        .hasMessageContaining("MAINSTAY_HTTP_PORT is not a port: 0");
  }
}
