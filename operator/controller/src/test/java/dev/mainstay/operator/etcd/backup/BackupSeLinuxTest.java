package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the chart's JSON to the pod of a backup. */
class BackupSeLinuxTest {
  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "spc_t")
  void podHasATypeOnlyIfTheChartNamesOne(String type) {
    // Given
    var json = new ObjectMapper();
    var cluster = new BackedUpCluster();
    ObjectNode chart = json.valueToTree(cluster.settings);
    cluster.settings = json.convertValue(chart.put("seLinuxType", type), BackupSettings.class);
    cluster.kubeletWorks = false;

    // When
    cluster.minutes(1);

    // Then
    JsonNode pod = json.valueToTree(cluster.pods.get("mainstay-backup-01234567").orElseThrow());
    assertThat(pod.at("/spec/securityContext/seLinuxOptions/type").textValue()).isEqualTo(type);
  }
}
