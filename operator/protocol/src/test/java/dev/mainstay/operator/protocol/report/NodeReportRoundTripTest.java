package dev.mainstay.operator.protocol.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.protocol.report.NodeReport.Answer;
import dev.mainstay.operator.protocol.report.NodeReport.Config;
import dev.mainstay.operator.protocol.report.NodeReport.Kubelet;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.protocol.report.NodeReport.Nic;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The operator reads exactly what the agent writes. A component that is added to one of these
 * records has to get a value here, and the test fails until the agent writes it.
 */
class NodeReportRoundTripTest {
  private static final Answer FULL =
      new Answer(
          3,
          new Answer.Agent("1.2", "2026-01-01T00:00:00.000Z"),
          new NodeReport(
              "cp-1",
              List.of(
                  new Vrrp("192.0.2.100", "eth0", "MASTER", "now", true),
                  new Vrrp("192.0.2.101", "eth1", "BACKUP", "then", false)),
              new Config(7, "0123456789", "refused \"text\" with \\ and \n", "redirect"),
              Map.of(
                  "a",
                  new LoadBalancer(true, 2, "hash", true, Map.of("cp-3", 401), List.of("cp-3")),
                  "b",
                  new LoadBalancer(true, 1, "hash", false, Map.of("cp-2", 503), List.of("cp-2"))),
              List.of(new Nic("eth0", "02:00:00:00:00:11", List.of("192.0.2.11/24", "::1/128"))),
              List.of(22, 6443),
              true,
              new Kubelet("https://192.0.2.11:6443"),
              Map.of("192.0.2.100", 17),
              Map.of("192.0.2.100", List.of("02:00:00:00:00:12"), "192.0.2.101", List.of()),
              List.of("cp-3")));

  private static final Answer EMPTY =
      new Answer(
          0,
          null,
          new NodeReport(
              "cp-1",
              List.of(),
              null,
              Map.of("a", new LoadBalancer(false, 0, "", null, Map.of(), List.of())),
              List.of(new Nic("eth0", null, List.of())),
              List.of(),
              false,
              null));

  @Test
  void operatorReadsWhatTheAgentWrites() throws IOException {
    var json = new ObjectMapper();

    assertThat(json.readValue(NodeReportWriter.of(FULL), Answer.class)).isEqualTo(FULL);
    assertThat(json.readValue(NodeReportWriter.of(EMPTY), Answer.class)).isEqualTo(EMPTY);
  }
}
