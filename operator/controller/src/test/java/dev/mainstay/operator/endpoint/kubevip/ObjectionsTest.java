package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.FormerOwners;
import dev.mainstay.operator.status.Verdict;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What kube-vip cannot do is refused with a remedy, and nothing is changed. */
class ObjectionsTest {
  private static final String GOOD = "kube-vip:v1.2.1";

  @ParameterizedTest(name = "{0}, {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "virtualIPs: [{address: 192.0.2.100}]                        | v1.2.1 | ''",
        "virtualIPs: [{address: 192.0.2.100}]                        | v1.2.2 | Set the tag to v1.2.1",
        "virtualIPs: [{address: 192.0.2.100, preferredNode: cp-1}]   | v1.2.1 | spec.virtualIPs[0].preferredNode",
        "virtualIPs: [{address: 192.0.2.100}], failover: {preempt: true} | v1.2.1 | spec.failover.preempt"
      })
  void refusesWhatKubeVipCannotDo(String fields, String version, String complaint) {
    // When
    Verdict verdict =
        Objections.of(new SnapshotBuilder(Specs.of(fields)).build(), "kube-vip:" + version);

    // Then
    String message = verdict instanceof Verdict.Reject r ? r.message() : "";
    assertThat(message).contains(complaint);
    assertThat(message.isEmpty()).isEqualTo(complaint.isEmpty());
  }

  /** kube-vip removes the address when it starts, before any node has the Lease. */
  @Test
  void refusesAddressThatNodeHasAlready() {
    // Given
    var former =
        new FormerOwners(Map.of(ip("192.0.2.100"), Map.of("cp-1", "")), null, Set.of(), Set.of());

    // When
    Verdict verdict =
        Objections.of(new SnapshotBuilder(Specs.with("")).former(former).build(), GOOD);

    // Then
    assertThat(verdict)
        .isInstanceOfSatisfying(
            Verdict.Reject.class, r -> assertThat(r.message()).contains("is on node cp-1 already"));
  }
}
