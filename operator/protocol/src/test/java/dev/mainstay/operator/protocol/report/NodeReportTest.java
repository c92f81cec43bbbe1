package dev.mainstay.operator.protocol.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
 * The report that node agent and operator exchange. During an upgrade each of them may have the
 * previous version.
 */
class NodeReportTest {
  /** As the shell scripts wrote it that were on the nodes before the agent. */
  private static final String FORMER =
      """
      {"node":"cp-1","slot":0,"agent":{"version":"dev","time":"2026-01-01T00:00:00.000Z"},\
      "vrrp":[{"address":"192.0.2.100","interface":"eth0","state":"MASTER",\
      "since":"2026-01-01T00:00:00.000Z","present":true}],\
      "config":{"generation":7,"hash":"0123456789","refused":"","redirect":""},\
      "loadBalancers":{"a":{"healthy":true,"backendsUp":2,"configHash":"9876543210","passes":true,\
      "down":["cp-3"],"checkCodes":{"cp-3":401}}},\
      "interfaces":[{"name":"eth0","mac":"02:00:00:00:00:11","addresses":["192.0.2.11/24"]}],\
      "listening":[6443],"speaksVrrp":true,"kubelet":{"server":"https://192.0.2.11:6443"}}
      """;

  private static final Answer ANSWER =
      new Answer(
          0,
          new Answer.Agent("dev", "2026-01-01T00:00:00.000Z"),
          new NodeReport(
              "cp-1",
              List.of(new Vrrp("192.0.2.100", "eth0", "MASTER", "2026-01-01T00:00:00.000Z", true)),
              new Config(7, "0123456789", "", ""),
              Map.of(
                  "a",
                  new LoadBalancer(
                      true, 2, "9876543210", true, Map.of("cp-3", 401), List.of("cp-3"))),
              List.of(new Nic("eth0", "02:00:00:00:00:11", List.of("192.0.2.11/24"))),
              List.of(6443),
              true,
              new Kubelet("https://192.0.2.11:6443")));

  private final ObjectMapper json = new ObjectMapper();

  @Test
  void operatorUnderstandsFormerReport() throws IOException {
    assertThat(json.readValue(FORMER, Answer.class)).isEqualTo(ANSWER);
  }

  @Test
  void formerOperatorUnderstandsNewReport() throws IOException {
    // When
    JsonNode written = json.readTree(NodeReportWriter.of(ANSWER));

    // Then
    assertThat(written).isEqualTo(json.readTree(FORMER));
  }
}
