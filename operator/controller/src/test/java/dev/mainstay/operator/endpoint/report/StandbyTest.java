package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyTest {
  /** A semicolon separates endpoints. Each instance is its IP version and its state. */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "4:BACKUP,                   can take over",
    "4:BACKUP 6:BACKUP,          can take over",
    "4:BACKUP 6:FAULT,           can take over only IPv4",
    "4:FAULT 6:BACKUP,           can take over only IPv6",
    "4:BACKUP;6:FAULT,           can take over only IPv4",
    "4:BACKUP 6:FAULT;4:FAULT,   nothing",
    "4:BACKUP 4:FAULT,           nothing",
    "4:FAULT 6:FAULT,            nothing",
    "6:FAULT,                    nothing",
    "4:BACKUP;not-started,       nothing"
  })
  void faultOfOneFamilyLeavesTheOther(String endpoints, String expected) {
    // Given
    List<NodeReport> reports = Stream.of(endpoints.split(";")).map(StandbyTest::report).toList();

    // Then
    assertThat(Standby.text(reports).orElse("nothing")).isEqualTo(expected);
  }

  private static NodeReport report(String instances) {
    var healthy = new LoadBalancer(true, 3, "h", true, Map.of(), List.of());
    Vrrp[] vrrp =
        Stream.of(instances.split(" "))
            .filter(text -> !text.equals("not-started"))
            .map(StandbyTest::vrrp)
            .toArray(Vrrp[]::new);
    return EndpointSamples.report("cp-1", Map.of("a", healthy), vrrp);
  }

  private static Vrrp vrrp(String text) {
    String address = text.startsWith("4") ? "192.0.2.100" : "2001:db8::100";
    return new Vrrp(ip(address), "eth0", text.substring(2), null, false);
  }
}
