package dev.mainstay.operator.endpoint.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.endpoint.Specs;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IgnoredSettingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          virtualIPs: [{address: 192.0.2.1, preferredNode: cp-1}]                    | ''
          virtualIPs: [{address: 192.0.2.1, preferredNode: cp1}]                     | spec.virtualIPs[0].preferredNode
          virtualIPs: [{address: 192.0.2.1, preferredNode: cp-1}], provider: KubeVip | spec.virtualIPs[0].preferredNode
          kubeVip: {lease: {durationSeconds: 15}}                                    | ''
          kubeVip: {lease: {durationSeconds: 20}}                                    | spec.kubeVip
          kubeVip: {bgp: {asn: 1}}                                                   | spec.kubeVip
          provider: KubeVip, kubeVip: {bgp: {asn: 1}}                                | ''
          provider: KubeVip, kubeVip: {bgp: {asn: 1}, lease: {durationSeconds: 20}}  | spec.kubeVip.lease
          provider: KubeVip, failover: {profile: Fast, preempt: true}                | spec.failover.profile spec.failover.preempt
          provider: KubeVip, haproxyKeepalived: {virtualRouterId: 7}                 | spec.haproxyKeepalived.virtualRouterId
          """)
  void fieldWithoutEffectIsNamed(String fields, String named) {
    assertThat(
            IgnoredSettings.of(Specs.of(fields), Set.of("cp-1")).stream()
                .map(Warning::subject)
                .collect(Collectors.joining(" ")))
        .isEqualTo(named);
  }
}
