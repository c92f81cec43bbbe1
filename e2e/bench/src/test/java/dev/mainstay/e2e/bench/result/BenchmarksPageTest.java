package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.result.Samples.HERE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchmarksPageTest {
  private static final Path ROOT = Checkout.root();
  private static final Path RESULTS = ROOT.resolve(BenchmarksPage.RESULTS);
  private static final String REMEDY =
      "run this test with -Dgolden.update=true and review the diff";

  private final BenchmarksPage page = new BenchmarksPage(ROOT);

  @BeforeAll
  static void update() {
    if (Boolean.getBoolean("golden.update")) {
      new BenchmarksPage(ROOT).write();
    }
  }

  @Test
  void pageAndChartShowTheCommittedResults() {
    // When, Then
    assertThat(ROOT.resolve(BenchmarksPage.PAGE)).as(REMEDY).hasContent(page.text());
    assertThat(ROOT.resolve(BenchmarksPage.CHART)).as(REMEDY).hasContent(page.chart());
  }

  @Test
  void pageHasEachResultOnceAndNoOtherTable() {
    // When
    List<String> shown = page.places().stream().map(name -> name + Table.SUFFIX).toList();

    // Then
    assertThat(shown)
        .containsExactlyInAnyOrder(RESULTS.toFile().list((_, name) -> name.endsWith(Table.SUFFIX)));
    assertThat(BenchmarksPage.PLACE.matcher(page.text()).replaceAll("")).doesNotContain("\n|");
  }

  @Test
  void summaryOfPreferLocalFollowsFromItsRuns() {
    // When
    Table table = PreferLocalSection.table(new BenchFiles(RESULTS).table(BenchFiles.PREFER_LOCAL));

    // Then
    assertThat(page.table(table.name()).rows()).isEqualTo(table.rows());
    assertThat(page.table(table.name()).notes()).containsSequence(table.notes());
  }

  @Test
  void eachTableNamesMainstaysVersion() {
    assertThat(RESULTS.toFile().listFiles((_, name) -> name.endsWith(Table.SUFFIX)))
        .isNotEmpty()
        .allSatisfy(
            file ->
                assertThat(file).content().containsPattern("(?m)^# Mainstay \\d+\\.\\d+\\.\\d+"));
  }

  @Test
  void benchmarksWriteTheColumnsOfTheCommittedResults() {
    // When
    List<Table> tables = new ArrayList<>();
    tables.add(ClientsSection.table(FaultTable.EMPTY));
    tables.add(FailoverSection.table(FaultTable.EMPTY));
    tables.add(IdleSection.tables(IdleTable.EMPTY).getFirst());
    tables.add(ThroughputSection.tables(ThroughputSectionTest.THROUGHPUT).getFirst());
    tables.add(PartialFailuresSection.table(FaultTable.EMPTY));
    tables.add(PartialFailuresSection.slowLeader(FaultTable.EMPTY));
    tables.add(MaintenanceSection.table(FaultTable.EMPTY));
    tables.add(ServicesSection.table(List.of()));
    tables.add(BackupSection.table(List.of(), HERE.machine()));
    tables.add(BackupSection.costs(List.of(), HERE.machine()));
    tables.add(new LeasesSection(HERE.machine(), List.of(1L), List.of(1L), List.of(1L)).table());

    // Then
    for (Table table : tables) {
      assertThat(page.table(table.name()).rows().getFirst()).isEqualTo(table.rows().getFirst());
    }
  }

  /**
   * A cell ends with its number of runs. The alternatives' columns have fewer. The two rows in
   * which etcd's leader dies are left out, because only every third run counts there.
   */
  @ParameterizedTest(name = "{0}, columns {1} to {2}: {3} runs")
  @CsvSource({"clients, 2, 2, 5", "clients, 3, 4, 2", "prefer-local, 0, 2, 5"})
  void publishedTimesHaveEnoughRuns(String name, int firstColumn, int lastColumn, int least) {
    // When
    var runs =
        withoutDeadLeader(page.table(name)).stream()
            .flatMap(row -> row.subList(firstColumn, lastColumn + 1).stream())
            .filter(cell -> !cell.isEmpty())
            .map(cell -> Integer.valueOf(cell.replaceAll(".*\\(|\\)", "")));

    // Then
    assertThat(runs).isNotEmpty().allMatch(count -> count >= least);
  }

  private static List<List<String>> withoutDeadLeader(Table table) {
    List<List<String>> rows = new ArrayList<>();
    String fault = "";
    for (List<String> row : table.rows().subList(1, table.rows().size())) {
      fault = row.getFirst().isEmpty() ? fault : row.getFirst();
      if (!fault.endsWith("with etcd's leader")) {
        rows.add(row);
      }
    }
    return rows;
  }

  @Test
  void maintenanceHasThreeRunsUnlessItOnlyCountsDrains() {
    // When
    var cells =
        page.table("maintenance").rows().stream().skip(3).flatMap(row -> row.stream().skip(1));

    // Then
    assertThat(cells).isNotEmpty().allMatch(cell -> cell.split(", ", -1).length >= 3);
  }

  @ParameterizedTest
  @CsvSource({"clients, 9", "failover, 15", "idle, 3", "services, 10"})
  void partialRunHasReplacedNoWholeTable(String name, int rows) {
    assertThat(page.table(name).rows()).hasSizeGreaterThan(rows);
  }
}
