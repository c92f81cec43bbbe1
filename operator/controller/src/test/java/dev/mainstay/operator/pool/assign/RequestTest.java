package dev.mainstay.operator.pool.assign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.pool.Services;
import dev.mainstay.operator.protocol.net.IpAddress;
import io.fabric8.kubernetes.api.model.Service;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestTest {
  @ParameterizedTest
  @CsvSource({
    "LoadBalancer, mainstay.dev/vrrp, false, true",
    "LoadBalancer, ,                  false, false",
    "LoadBalancer, ,                  true,  true",
    "LoadBalancer, example.com/other, true,  false",
    "NodePort,     ,                  true,  false"
  })
  void typeAndClassDecideWhoIsServed(
      String type, String named, boolean withoutClass, boolean served) {
    // Given
    Service service = Services.of("web", "");
    service.getSpec().setType(type);
    service.getSpec().setLoadBalancerClass(named);

    // Then
    assertThat(Request.isServed(service, withoutClass)).isEqualTo(served);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "address=192.0.2.1 metallb.io/loadBalancerIPs=192.0.2.2",
        "metallb.io/loadBalancerIPs=192.0.2.1 metallb.universe.tf/loadBalancerIPs=192.0.2.2",
        "metallb.universe.tf/loadBalancerIPs=192.0.2.1 kube-vip.io/loadbalancerIPs=192.0.2.2",
        "kube-vip.io/loadbalancerIPs=192.0.2.1 loadBalancerIP=192.0.2.2",
        "loadBalancerIP=192.0.2.1 address="
      })
  void firstFieldThatIsGivenNamesTheAddress(String words) {
    assertThat(requested(words).addresses()).containsExactly(IpAddress.of("192.0.2.1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pool=lan key=k metallb.io/address-pool=other metallb.io/allow-shared-ip=other",
        "metallb.io/address-pool=lan metallb.io/allow-shared-ip=k",
        "metallb.universe.tf/address-pool=lan metallb.universe.tf/allow-shared-ip=k"
      })
  void poolAndKeyAreAlsoReadInTheWordsOfMetalLb(String words) {
    assertThat(requested(words))
        .extracting(w -> w.pool().value(), AddressRequest::sharingKey)
        .containsExactly("lan", "k");
  }

  @Test
  void blanksAroundAddressesAreIgnored() {
    // Given
    Service service = Services.of("web", "dualStack=Prefer");
    service.getMetadata().getAnnotations().put(Labels.ADDRESSES, " 192.0.2.1 , 2001:db8::1\n");

    // Then
    assertThat(Request.of(service).requested().addresses())
        .containsExactly(IpAddress.of("192.0.2.1"), IpAddress.of("2001:db8::1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lb.example.com      | is not an IP address
          192.0.2.1/32        | is not an IP address
          192.0.2.1:80        | is not an IP address
          192.0.2.1,          | is not an IP address
          0.0.0.0             | requests DHCP
          [2001:db8::1]       | has brackets
          2001:db8::1%eth0    | has a zone
          2001:db8::1/64      | is not an IP address. Write one like 2001:db8::200, without a prefix length
          ::ffff:192.0.2.1    | has an IPv4-mapped address
          fe80::1             | has the link-local address
          ff02::1             | has the multicast address
          fd00::a,FD00:0::A   | has the same address twice
          192.0.2.1,192.0.2.2 | has several addresses of one family
          2001:db8::1         | has an address of a family that spec.ipFamilies lacks
          """)
  void mistakeNamesTheFieldAndLeavesNoAddress(String text, String message) {
    // When
    AddressRequest requested = requested("address=" + text);

    // Then
    assertThat(requested.mistake().orElse(""))
        .startsWith("annotation mainstay.dev/addresses '%s' %s".formatted(text, message));
    assertThat(requested.addresses()).isEmpty();
  }

  private static AddressRequest requested(String words) {
    return Request.of(Services.of("web", words)).requested();
  }
}
