package dev.mainstay.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.ClientKind;
import dev.mainstay.e2e.bench.result.ClientTimes;
import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.result.FaultTable;
import dev.mainstay.e2e.bench.result.Samples;
import dev.mainstay.e2e.clients.Gap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "the benchmarks read /proc")
class BenchMainTest {
  private static final FaultRun RUN =
      Samples.run(14, 280, 5, null, 50)
          .with(
              new ClientTimes(false, Map.of(ClientKind.HOST_WATCH, new Gap(600, true)), Map.of()));

  @Test
  void renderReplacesTheTablesAndKeepsTheProse(@TempDir Path checkout) throws IOException {
    // Given
    var runs = new FaultTable(List.of()).with(Samples.BALANCED_KILL, "", Samples.HERE, RUN);
    new BenchFiles(checkout.resolve("e2e/bench/results")).writeTables(Preset.CLIENTS.tables(runs));
    Path page = Files.createDirectory(checkout.resolve("docs")).resolve("benchmarks.md");
    Files.writeString(page, "Before.\n<!-- table clients -->\nstale\n<!-- end clients -->\nAfter.");

    // When
    new BenchMain(BenchOptions.parse(List.of("--render"), _ -> null), checkout).run();

    // Then
    assertThat(page)
        .content()
        .containsSubsequence("Before.", "| watch from the host | 0.6 (1) |", "After.")
        .doesNotContain("stale");
    assertThat(page.resolveSibling("failover.svg")).content().contains("0.6 s");
  }

  @ParameterizedTest(name = "{0} runs too few: {1}")
  @CsvSource({"0, true", "1, false"})
  void renderPublishesOnlyACompletePreset(int missing, boolean published, @TempDir Path checkout)
      throws IOException {
    // Given
    FaultTable runs = new FaultTable(List.of());
    for (var wanted : Preset.CLIENTS.runs().entrySet()) {
      for (int i = missing; i < wanted.getValue(); i++) {
        runs = runs.with(wanted.getKey(), "", Samples.HERE, RUN);
      }
    }
    new BenchFiles(checkout.resolve("e2e/target/bench")).write(BenchFiles.CLIENTS, runs);
    Path results = checkout.resolve("e2e/bench/results");
    new BenchFiles(results)
        .writeTables(
            Preset.CLIENTS.tables(
                new FaultTable(List.of()).with(Samples.BALANCED_KILL, "", Samples.HERE, RUN)));
    Path page = Files.createDirectory(checkout.resolve("docs")).resolve("benchmarks.md");
    Files.writeString(page, "<!-- table clients -->\n<!-- end clients -->");

    // When
    new BenchMain(
            BenchOptions.parse(List.of("--preset", "clients", "--render"), _ -> null), checkout)
        .run();

    // Then
    assertThat(Files.readString(page).contains("planned switchover")).isEqualTo(published);
    assertThat(results.resolve("ipv6.tsv")).as("has no place on the page").doesNotExist();
  }
}
