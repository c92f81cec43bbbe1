package dev.mainstay.operator.endpoint.gate;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.Words;
import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Verdict;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which of the API servers cp-1, cp-2 and cp-3 may be removed from HAProxy. */
class LastBackendTest {
  @ParameterizedTest(name = "{0} stay, agents know {1} as down: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cp-1 cp-2 cp-3      | cp-3:cp-1 cp-2 cp-3            | Allow
          cp-2 cp-3           | cp-3:                          | Allow
          cp-2 cp-3           | cp-3:cp-2                      | Allow
          cp-2 cp-3           | cp-3:cp-2 cp-3                 | Hold
          # nobody answers: nothing is lost, and a change may be what repairs it
          cp-2 cp-3           | cp-3:cp-1 cp-2 cp-3            | Allow
          # one that sees more of them is believed
          cp-2 cp-3           | cp-3:cp-2 cp-3,cp-2:cp-2       | Allow
          # a newcomer that no HAProxy knows yet is not known as down
          cp-3 cp-4           | cp-3:cp-3                      | Allow
          # nobody tells
          cp-2 cp-3           | ''                             | Allow
          """)
  void lastAnsweringApiServerMayNotLeave(String staying, String down, String expected) {
    // Given
    ConfigMap stored =
        new ServerList(Plans.balancing(List.of("cp-1", "cp-2", "cp-3")).backends())
            .configMap(Plans.settings("image", Map.of(), Set.of(), Layout.KUBEADM));
    EndpointPlan plan = Plans.balancing(Words.of(staying));

    // When
    Verdict verdict = LastBackend.mayLeave(snapshot(staying, down).configMap(stored).build(), plan);

    // Then
    assertThat(verdict.getClass().getSimpleName()).isEqualTo(expected);
    if (verdict instanceof Verdict.Hold hold) {
      assertThat(hold.reason()).isEqualTo(EndpointReason.LAST_BACKEND);
      assertThat(hold.message())
          .contains("ControlPlaneEndpoint main", "spec.nodeSelector no longer matches Node cp-1")
          .contains("(cp-2, cp-3)", "GET /readyz", "restore Node cp-1");
    }
  }

  private static SnapshotBuilder snapshot(String staying, String down) {
    var snapshot = new SnapshotBuilder(Specs.with(""));
    Words.of(staying).forEach(node -> snapshot.node(node, ip("192.0.2.1"), false));
    for (String entry : down.isEmpty() ? new String[0] : down.split(",", -1)) {
      List<String> away = Words.of(entry.substring(entry.indexOf(':') + 1));
      var twin = new LoadBalancer(true, 3 - away.size(), "h", true, Map.of(), away);
      String node = entry.substring(0, entry.indexOf(':'));
      snapshot.report(node, EndpointSamples.report("", Map.of("lb-a", twin)));
    }
    return snapshot;
  }
}
