package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.result.IdleRow.Taken;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdleSectionTest {
  private static final String MAINSTAY = "HAProxyKeepalived";

  static final IdleTable TABLE =
      IdleTable.EMPTY
          .with("kube-vip-manifest", provider("kube-vip-manifest", row("kube-vip", 0.25, 0.05)))
          .with(
              MAINSTAY,
              provider(
                  MAINSTAY,
                  row("mainstay-operator/operator", 1.0, 0.8),
                  row("mainstay-main-vip/agent", 0.25, 0.2)))
          .with(
              IdleSection.TWO_ENDPOINTS,
              provider(IdleSection.TWO_ENDPOINTS, row("mainstay-operator/operator", 1.75, 1.1)));

  private record Row(String container, double holder, double backup) {}

  private static Row row(String container, double holder, double backup) {
    return new Row(container, holder, backup);
  }

  private static List<IdleRow> provider(String provider, Row... own) {
    return run(provider, 1, own);
  }

  /** The provider's containers on three nodes, beside the same API server, etcd and kubelet. */
  private static List<IdleRow> run(String provider, int run, Row... own) {
    var taken = new Taken("2026-11-21", 300, 240, Samples.HERE.machine());
    return Stream.concat(
            Stream.of(own),
            Stream.of(row("kube-apiserver", 5, 4), row("etcd", 4, 4), row("kubelet", 2, 2)))
        .flatMap(
            row ->
                Stream.of(
                    new IdleRow(
                        provider, run, "cp-1", "backup", row.container(), row.backup(), 70, taken),
                    new IdleRow(
                        provider, run, "cp-2", "holder", row.container(), row.holder(), 72, taken),
                    new IdleRow(
                        provider, run, "cp-3", "backup", row.container(), row.backup(), 71, taken)))
        .toList();
  }

  @Test
  void addsUpOnlyTheContainersOfEachProvider() {
    // When, Then
    assertThat(Table.forConsole(IdleSection.tables(TABLE)))
        .contains(
            """
            Measured with `make bench-idle` on 2 cores, 24000 MiB memory, kernel 6.18, for 240 s, beginning 300 s after the installation: \
            HAProxyKeepalived; HAProxyKeepalived, two endpoints; kube-vip-manifest.
            """)
        .contains(
            """
            |---|---|---|---|---|---|---|
            | HAProxyKeepalived | 1.25 | 1.00 | 1.25 | 144 MiB | 141 MiB | 1 |
            | HAProxyKeepalived, two endpoints | 1.75 | 1.10 | 1.75 | 72 MiB | 71 MiB | 1 |
            | kube-vip-manifest | 0.25 | 0.05 | 0.25 | 72 MiB | 71 MiB | 1 |
            """);
  }

  @Test
  void listsContainersOfMainstay() {
    // Given
    IdleTable table =
        TABLE.with(
            IdleSection.BOTH_RESOURCES,
            provider(
                IdleSection.BOTH_RESOURCES,
                row("mainstay-operator/operator", 2.0, 1.8),
                row("mainstay-main-vip/agent", 0.25, 0.2)));

    // When, Then
    assertThat(Table.forConsole(IdleSection.tables(table)))
        .endsWith(
            """
            | container | node with the virtual IP | standby | working set |
            |---|---|---|---|
            | mainstay-main-vip/agent | 0.25 | 0.20 | 72 MiB |
            | mainstay-operator/operator | 2.00 | 1.80 | 72 MiB |
            """);
  }

  @Test
  void severalRunsGiveTheirMeanAndBusiestNode() {
    // Given
    List<IdleRow> runs =
        Stream.of(
                run(MAINSTAY, 1, row("agent", 1, 2)),
                run(MAINSTAY, 2, row("agent", 2, 3), row("operator", 0, 2)))
            .flatMap(List::stream)
            .sorted(Comparator.comparing(IdleRow::container))
            .toList();

    // When, Then
    assertThat(Table.forConsole(IdleSection.tables(new IdleTable(runs))))
        .contains("| 1.50 | 3.50 | 5.00 | 108 MiB | 106 MiB | 2 |");
  }

  @Test
  void providerCanBeMeasuredAlone() {
    // When, Then
    assertThat(Table.forConsole(IdleSection.tables(TABLE.only("kube-vip-manifest"))))
        .contains("| kube-vip-manifest |")
        .doesNotContain("idle-containers");
  }

  @Test
  void newRowsReplaceThoseOfSameProvider() {
    // When
    IdleTable table =
        TABLE.with("kube-vip-manifest", provider("kube-vip-manifest", row("kube-vip", 0.35, 0.05)));

    // Then
    assertThat(table.rows()).hasSameSizeAs(TABLE.rows());
    assertThat(IdleSection.summary("kube-vip-manifest", table)).contains("0.35 % of a core");
  }

  @Test
  void fileCanBeReadAgain(@TempDir Path folder) {
    // Given
    var files = new BenchFiles(folder);

    // When
    files.write(TABLE);

    // Then
    assertThat(files.idle()).isEqualTo(TABLE);
  }
}
