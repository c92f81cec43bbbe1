package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageTest {
  private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");
  private static final Usage BEFORE = new Usage("etcd", "11:00", NOON, 7_000_000_000L, 1);

  @Test
  void readsContainersFromKubelet() throws IOException {
    // Given
    String summary =
        """
        {"node": {"nodeName": "cp-1"}, "pods": [
          {"podRef": {"name": "etcd-cp-1"}, "containers": [
            {"name": "etcd", "startTime": "2026-11-21T11:00:00Z",
             "cpu": {"time": "2026-11-21T12:00:00Z", "usageNanoCores": 5, "usageCoreNanoSeconds": 70},
             "memory": {"time": "2026-11-21T12:00:00Z", "usageBytes": 40, "workingSetBytes": 30}}]},
          {"podRef": {"name": "mainstay-main-vip-x7k2p"}, "containers": [
            {"name": "keepalived", "startTime": "2026-11-21T11:30:00Z"},
            {"name": "agent", "startTime": "2026-11-21T11:30:00Z",
             "cpu": {"time": "2026-11-21T11:59:50Z", "usageCoreNanoSeconds": 8},
             "memory": {"workingSetBytes": 9}}]}]}
        """;

    // When, Then
    assertThat(Usage.containers(new ObjectMapper().readTree(summary)))
        .containsExactly(
            new Usage("etcd", "2026-11-21T11:00:00Z", NOON, 70, 30),
            new Usage(
                "mainstay-main-vip/agent", "2026-11-21T11:30:00Z", NOON.minusSeconds(10), 8, 9));
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          SECONDS, CPU_MILLIS, PERCENT
          300,     15000,      5
          290,     14500,      5
          60,      0,          0
          10,      20000,      200
          """)
  void cpuUsageIsPerCentOfOneCore(long seconds, long cpuMillis, double percent) {
    // Given
    var after =
        new Usage(
            "etcd",
            "11:00",
            NOON.plusSeconds(seconds),
            BEFORE.cpuNanos() + cpuMillis * 1_000_000,
            1);

    // When, Then
    assertThat(after.cpuPercentSince(BEFORE)).isEqualTo(percent);
  }

  @Test
  void restartedContainerHasNoCpuUsage() {
    // Given
    var restarted = new Usage("etcd", "12:01", NOON.plusSeconds(300), 8_000_000_000L, 1);

    // When, Then
    assertThatThrownBy(() -> restarted.cpuPercentSince(BEFORE))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("etcd started anew");
    assertThatThrownBy(() -> BEFORE.cpuPercentSince(BEFORE)).isInstanceOf(LabException.class);
  }
}
