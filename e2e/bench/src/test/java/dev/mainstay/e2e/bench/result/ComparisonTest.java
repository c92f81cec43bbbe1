package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.clients.Gap;
import dev.mainstay.e2e.clients.Writes;
import dev.mainstay.e2e.clients.Writes.Write;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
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
        Arguments.of(ClientsSection.COMPARISON, BenchFiles.CLIENTS, 10),
        Arguments.of(Ipv6Section.COMPARISON, BenchFiles.CLIENTS, 4),
        Arguments.of(MaintenanceSection.COMPARISON, BenchFiles.MAINTENANCE, 15));
  }

  @ParameterizedTest
  @MethodSource("sections")
  void sectionAndChartStayUntilEveryRowIsMeasured(Comparison section, String file, int rows)
      throws IOException {
    // Given
    Path page =
        Files.writeString(
            folder.resolve("page.md"), "\n" + section.heading() + "\n\n" + OLD + "\n");
    Path chart = Files.writeString(folder.resolve(ClientsChart.FILE), OLD);
    var files = new BenchFiles(folder);
    var whole =
        new FaultTable(
            section.rows().stream()
                .map(key -> FaultTableRow.of(key, "", Samples.HERE, List.of(RUN)))
                .toList());
    assertThat(whole.rows()).hasSize(rows);

    for (RowKey missing : section.rows()) {
      // When
      files.write(file, whole.without(missing));
      files.writePage(page);

      // Then
      assertThat(page).as(missing.label()).content().contains(OLD);
      assertThat(chart).as(missing.label()).hasContent(OLD);
    }

    // When
    files.write(file, whole);
    files.writePage(page);

    // Then
    assertThat(page).content().contains(section.heading() + "\n").doesNotContain(OLD);
  }
}
