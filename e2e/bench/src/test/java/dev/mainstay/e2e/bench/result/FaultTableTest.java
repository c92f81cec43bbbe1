package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.Samples.BALANCED_KILL;
import static dev.mainstay.e2e.bench.result.Samples.BALANCED_ROLLOUT;
import static dev.mainstay.e2e.bench.result.Samples.HERE;
import static dev.mainstay.e2e.bench.result.Samples.TABLE;
import static dev.mainstay.e2e.bench.result.Samples.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultTableTest {
  @Test
  void rowSumsRequestsAndComputesPercentiles() {
    // When
    FaultTableRow row = TABLE.row(BALANCED_KILL).orElseThrow();

    // Then
    assertThat(row)
        .isEqualTo(
            new FaultTableRow(
                "node-kill",
                "HAProxyKeepalived",
                "Balanced",
                2,
                2000,
                38,
                19,
                380,
                380,
                420,
                420,
                460,
                370L,
                "Balanced",
                HERE,
                List.of(run(20, 420, 12, null, 60), run(18, 380, 77, 370L, 80))));
  }

  @Test
  void textContainsTableAndExplanations() {
    // When
    String text = TABLE.text();

    // Then
    assertThat(text)
        .isEqualTo(
            """
            provider          profile       scenario          runs  requests  failed in flight       min    median   slowest disturbed max  reported median
            HAProxyKeepalived Balanced      node-kill            2      2000      38        19    380 ms    380 ms    420 ms        460 ms  370 ms
            HAProxyKeepalived Balanced      rollout              1      1000       0         0      0 ms      0 ms      0 ms         40 ms  -
            kube-vip-manifest tuned         node-kill            1      1000     400       200   8100 ms   8100 ms   8100 ms       8140 ms  -
            Disturbed: from the first failed attempt to the first good one after the last failure.
            HAProxyKeepalived Balanced: 1 of 2 node kills were reported within 20 % or 50 ms of the probe; 420 ms was not reported.
            In 1 run the probe was late by more than 50 ms. Where a move is timed, such a run is kept only after 3 attempts.
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          PROBE | REPORTED | END OF THE LINE
          180   | 130      | of the probe.
          180   | 129      | 180 ms was reported as 129.
          180   | 231      | 180 ms was reported as 231.
          1000  | 1200     | of the probe.
          1000  | 799      | 1000 ms was reported as 799.
          """)
  void textNamesEachReportOutsideItsLimit(long probe, long reported, String end) {
    // Given
    FaultTable table =
        FaultTable.EMPTY.with(BALANCED_KILL, "Balanced", HERE, run(9, probe, 5, reported, 60));

    // When, Then
    assertThat(table.reports()).endsWith(end + "\n");
  }

  @ParameterizedTest
  @CsvSource({"MAINSTAY_KUBE_VIP, 1", "MAINSTAY_BGP, 0", "KUBE_VIP_TUNED, 0"})
  void reportsAreCheckedOnlyWhereResourceShowsOutages(MeasuredSystem system, int lines) {
    // Given
    var key = new RowKey(system, Scenario.NODE_KILL);
    FaultTable table = FaultTable.EMPTY.with(key, "any", HERE, run(9, 8000, 5, null, 60));

    // When, Then
    assertThat(table.reports()).hasLineCount(lines);
  }

  @Test
  void textSaysThatNoRunWasLate() {
    // When, Then
    assertThat(TABLE.only(Set.of(BALANCED_ROLLOUT)).text())
        .endsWith("In no run that counts was the probe late by more than 50 ms.\n");
  }

  @Test
  void fileCanBeReadAgain(@TempDir Path folder) throws IOException {
    // Given
    var files = new BenchFiles(folder.resolve("bench"));

    // When
    files.write(BenchFiles.FAILOVER, TABLE);

    // Then
    JsonNode rows =
        new ObjectMapper().readTree(Files.readString(folder.resolve("bench/failover.json")));
    assertThat(rows.get(0).properties())
        .extracting(e -> e.getKey())
        .containsExactly(
            "scenario",
            "provider",
            "profile",
            "runs",
            "requests",
            "failedRequests",
            "inHandRequests",
            "minMs",
            "medianMs",
            "p99Ms",
            "disturbedMedianMs",
            "disturbedP99Ms",
            "reportedMedianMs",
            "configuration",
            "taken",
            "samples");
    assertThat(rows.get(0).get("p99Ms").asLong()).isEqualTo(420);
    assertThat(rows.get(0).get("samples").get(1).get("reportedMs").asLong()).isEqualTo(370);
    assertThat(files.table(BenchFiles.FAILOVER)).isEqualTo(TABLE);
  }

  @Test
  void missingFileGivesEmptyTable(@TempDir Path folder) {
    // When, Then
    assertThat(new BenchFiles(folder).table(BenchFiles.FAILOVER)).isEqualTo(FaultTable.EMPTY);
  }

  @Test
  void refusesFileOfAnotherVersion(@TempDir Path folder) throws IOException {
    // Given
    Files.writeString(folder.resolve("failover.json"), "[{\"scenario\": \"node-kill\"}]");

    // When, Then
    assertThatThrownBy(() -> new BenchFiles(folder).table(BenchFiles.FAILOVER))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("Move it away");
  }
}
