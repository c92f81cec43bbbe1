package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.Preset;
import dev.mainstay.e2e.clients.Gap;
import dev.mainstay.e2e.clients.Writes;
import dev.mainstay.e2e.clients.Writes.Write;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ComparisonTest {
  private static final String OLD = "Measured elsewhere.";
  private static final FaultRun RUN =
      FaultRun.ofWrites(
              Instant.EPOCH,
              new Writes(List.of(new Write("a", Instant.EPOCH, Instant.EPOCH, ""))),
              true,
              Drains.timed(true, 5400, 2),
              Duration.ZERO)
          .with(
              new ClientTimes(false, Map.of(ClientKind.HOST_WATCH, new Gap(500, true)), Map.of()));

  @TempDir Path folder;

  static Stream<Arguments> sections() {
    return Stream.of(
        Arguments.of(ClientsSection.COMPARISON, Preset.CLIENTS, 10, 70),
        Arguments.of(Ipv6Section.COMPARISON, Preset.CLIENTS, 4, 20),
        Arguments.of(MaintenanceSection.COMPARISON, Preset.MAINTENANCE, 15, 33));
  }

  @ParameterizedTest
  @MethodSource("sections")
  void sectionAndChartStayUntilEveryRowHasItsRuns(
      Comparison section, Preset preset, int rows, int runs) throws IOException {
    // Given
    Path page =
        Files.writeString(
            folder.resolve("page.md"), "\n" + section.heading() + "\n\n" + OLD + "\n");
    Path chart = Files.writeString(folder.resolve(ClientsChart.FILE), OLD);
    var files = new BenchFiles(folder);
    List<RowKey> turns =
        section.rows().stream()
            .flatMap(key -> Collections.nCopies(section.runs().applyAsInt(key), key).stream())
            .toList();
    assertThat(section.rows()).hasSize(rows);
    assertThat(turns).hasSize(runs);

    for (RowKey missing : section.rows()) {
      // When
      List<RowKey> oneLess = new ArrayList<>(turns);
      oneLess.remove(missing);
      files.write(preset.file(), table(oneLess));
      files.writePage(page);

      // Then
      assertThat(page).as(missing.label()).content().contains(OLD);
      assertThat(chart).as(missing.label()).hasContent(OLD);
    }

    // When
    files.write(preset.file(), table(turns));
    files.writePage(page);

    // Then
    assertThat(page).content().contains(section.heading() + "\n").doesNotContain(OLD);
  }

  @ParameterizedTest
  @MethodSource("sections")
  void defaultRunsAreEnoughForTheSection(Comparison section, Preset preset) {
    assertThat(section.rows())
        .allSatisfy(
            key ->
                assertThat(preset.runs().get(key))
                    .as(key.label())
                    .isGreaterThanOrEqualTo(section.runs().applyAsInt(key)));
  }

  private static FaultTable table(List<RowKey> turns) {
    FaultTable table = FaultTable.EMPTY;
    for (RowKey key : turns) {
      table = table.with(key, "", Samples.HERE, RUN);
    }
    return table;
  }
}
