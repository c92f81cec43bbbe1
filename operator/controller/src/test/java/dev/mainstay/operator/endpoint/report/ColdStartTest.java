package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.ConditionResult;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColdStartTest {
  private static final Map<String, Set<IpAddress>> NAMES =
      Map.of(
          "cp.lab",
          Set.of(VIP),
          "own.lab",
          Set.of(ip("192.0.2.12")),
          "lb.lab",
          Set.of(ip("192.0.2.9")));

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          SERVER,                     CONDITION
          https://192.0.2.12:6443,    True KubeletsBypassVirtualIP
          https://127.0.0.1:6443,     True KubeletsBypassVirtualIP
          https://localhost:6443,     True KubeletsBypassVirtualIP
          https://own.lab:6443,       True KubeletsBypassVirtualIP
          https://lb.lab:6443,        True KubeletsBypassVirtualIP
          https://192.0.2.11:6443,    True KubeletsBypassVirtualIP
          https://192.0.2.100:8443,   False KubeletNeedsVirtualIP
          https://192.0.2.100:6443,   False KubeletNeedsVirtualIP
          https://cp.lab:8443,        False KubeletNeedsVirtualIP
          https://127.0.0.1:8443,     False KubeletNeedsVirtualIP
          https://192.0.2.11:8443,    False KubeletNeedsVirtualIP
          https://lb.lab:8443,        True KubeletsBypassVirtualIP
          https://nowhere.lab:8443,   Unknown NotObserved
          '',                         Unknown NotObserved
          'https://[not a url',       Unknown NotObserved
          """)
  void oneKubeletServerDecidesCondition(String server, String condition) {
    // When
    ConditionResult line = line(server);

    // Then
    assertThat(line.status().text() + " " + line.reason().text()).isEqualTo(condition);
  }

  @Test
  void messagesNameNodeServerAndCommand() {
    assertThat(line("https://cp.lab:8443").message())
        .contains("the kubelet of cp-2 (https://cp.lab:8443) would wait", "config set-cluster");
    assertThat(line("https://lb.lab:6443").message())
        .contains("that of cp-2 (https://lb.lab:6443) waits for the API server of another host");
    assertThat(line("").message()).startsWith("Which API server the kubelet of cp-2 uses");
  }

  @Test
  void onlyDnsNamesAreResolved() {
    assertThat(
            ColdStart.names(
                List.of("https://192.0.2.1:6443", "https://cp.lab:1", "", "https://[::1]:6443")))
        .containsExactly("cp.lab");
  }

  @ParameterizedTest(name = "kubelet uses {0}, lifetime was {1}: needed {2}")
  @CsvSource({
    "https://192.0.2.100:6443, seconds=12, true",
    "https://192.0.2.11:6443, forever, false",
    "'', forever, true",
    "'', seconds=12, false"
  })
  void unknownKubeletChangesNoLifetime(String server, String lifetime, boolean needed) {
    // Given
    var kubelet = new NodeReport.Kubelet(server);
    var report =
        new NodeReport("cp-1", List.of(), null, Map.of(), List.of(), List.of(), false, kubelet);
    var seen =
        new SnapshotBuilder(Specs.with("port: 6443"))
            .node("cp-1", ip("192.0.2.11"), false)
            .report("cp-1", report)
            .written("cp-1", "# mainstay lifetime " + lifetime + "\n")
            .build();

    // Then
    assertThat(ColdStart.kubeletNeedsAddress(seen)).isEqualTo(needed);
  }

  private static ConditionResult line(String server) {
    return ColdStart.of(
        List.of(VIP),
        8443,
        Map.of(
            "cp-1",
            List.of(IpAddress.of("192.0.2.11")),
            "cp-2",
            List.of(IpAddress.of("192.0.2.12"), IpAddress.of("2001:db8::12"))),
        Map.of("cp-1", "https://192.0.2.11:6443", "cp-2", server),
        NAMES);
  }
}
