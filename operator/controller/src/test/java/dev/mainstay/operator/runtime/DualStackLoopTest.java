package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.CONFIG_MAPS;
import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/**
 * An endpoint with an address of each family. Loopback has one IPv6 address, so that is the virtual
 * IP. Only the agents' reports show who holds it: nothing answers there.
 */
@Execution(CONCURRENT)
class DualStackLoopTest {
  private final Set<String> withoutIpv6 = ConcurrentHashMap.newKeySet();
  private OperatorLoop loop;

  @BeforeEach
  void makeCluster(@TempDir Path folder) throws Exception {
    loop = new OperatorLoop(folder);
    loop.editReports(this::addIpv6);
    loop.objects()
        .patch(
            ENDPOINTS,
            "main",
            """
            {"spec": {"virtualIPs": [{"address": "127.0.0.9"}, {"address": "::1", "interface": "eth0"}]}}""");
  }

  @AfterEach
  void stop() throws Exception {
    loop.close();
  }

  @Test
  void nodeThatLosesIpv6IsNamedAndNothingIsRolledOut() {
    // Given
    loop.start();
    loop.eventually(() -> assertThat(configurations().has("cp-3.conf")).isTrue());
    loop.awaitCondition(ENDPOINTS, "Reconciling", "False NothingToDo");
    JsonNode before = configurations();

    // When
    withoutIpv6.add("cp-3");

    // Then
    loop.eventually(
        () ->
            assertThat(status().path("warnings").toString())
                .contains("Node cp-3 lacks fd00::3 on eth0"));
    assertThat(loop.conditions(ENDPOINTS))
        .containsEntry("FaultTolerant", "True AnotherNodeMayFail")
        .containsEntry("Stalled", "False NotStalled");
    assertThat(status().path("virtualIPs").findValuesAsText("holder"))
        .containsExactly("cp-1", "cp-1");
    assertThat(before.path("cp-3.conf").asText())
        .contains("unicast_src_ip 127.0.0.3", "unicast_src_ip fd00::3");
    assertThat(configurations()).isEqualTo(before);
  }

  private void addIpv6(ObjectNode report) {
    String node = report.path("node").asText();
    ObjectNode vrrp = report.at("/vrrp/0").<ObjectNode>deepCopy().put("address", "::1");
    if (withoutIpv6.contains(node)) {
      vrrp.put("state", "FAULT");
    } else {
      report.withArray("/interfaces/0/addresses").add(node.replace("cp-", "fd00::") + "/64");
    }
    report.withArray("/vrrp").add(vrrp);
  }

  private JsonNode status() {
    return loop.objects().get(ENDPOINTS, "main").orElseThrow().path("status");
  }

  private JsonNode configurations() {
    return loop.objects()
        .get(CONFIG_MAPS, "mainstay-main-vip")
        .orElseThrow()
        .path("data")
        .deepCopy();
  }
}
