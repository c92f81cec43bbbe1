package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.observe.PortCheck;
import dev.mainstay.operator.endpoint.observe.PortCheck.Result;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientPortsTest {
  /** cp-1 is the holder. An empty cell: no replica there, or an older one. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          cp-1    | cp-2         | cp-3    | was   | Available | message has
          OPEN    | OPEN         | OPEN    | false | TRUE      | 192.0.2.100:6443 from another control-plane node.
          OPEN    | DROPPED      | DROPPED | true  | FALSE     | from cp-2, cp-3 to port 6443 of virtual IP 192.0.2.100 get no answer. Most likely a firewall
          OPEN    | REFUSED      | PENDING | true  | FALSE     | from cp-2 to port 6443 of virtual IP 192.0.2.100 are refused
          OPEN    | NO_HANDSHAKE |         | true  | FALSE     | reach no API server
          OPEN    | DROPPED      | OPEN    | true  | TRUE      | but not from cp-2
          OPEN    | PENDING      | PENDING | false | UNKNOWN   | no result yet
          OPEN    | PENDING      | PENDING | true  | TRUE      | no result yet
                  |              |         | false | UNKNOWN   | no result yet
          OPEN    |              |         | false | TRUE      | no other has tried
          REFUSED |              |         | true  | FALSE     | Allow TCP port 6443
          OPEN    | REFUSED      | REFUSED | true  | FALSE     | a Service that has the virtual IP in spec.externalIPs
          """)
  void replicasOnOtherNodesDecide(
      Result holder,
      Result second,
      Result third,
      boolean was,
      ConditionStatus available,
      String message) {
    // Given
    Map<String, PortCheck> checks = new HashMap<>();
    Result[] results = {holder, second, third};
    for (int i = 0; i < results.length; i++) {
      if (results[i] != null) {
        checks.put("cp-" + (i + 1), new PortCheck(6443, results[i], i == 0));
      }
    }

    // When
    ConditionResult line = ClientPorts.of("It answers.", List.of(VIP), Map.of(VIP, checks), was);

    // Then
    assertThat(line.status()).isEqualTo(available);
    assertThat(line.message()).contains(message);
  }
}
