package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.Gap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreferLocalSectionTest {
  @Test
  void writesItsSectionAndKeepsAllOthers(@TempDir Path folder) throws IOException {
    // Given
    String before = Files.readString(Checkout.root().resolve("docs/benchmarks.md"));
    Path page = Files.writeString(folder.resolve("benchmarks.md"), before);
    var files = new BenchFiles(folder);
    files.write(BenchFiles.PREFER_LOCAL, table(5));

    // When
    files.writePage(page);

    // Then
    String after = Files.readString(page);
    assertThat(BenchmarksPage.section(after, PreferLocalSection.HEADING))
        .contains("| Mainstay with `PreferLocal` | 0.1, 0.1 (5) | not measured |", "| 10 of 25 |");
    assertThat(otherSections(after)).isEqualTo(otherSections(before));
  }

  @Test
  void tooFewRunsLeaveThePageAlone() {
    // When, Then
    assertThat(PreferLocalSection.into("# Benchmarks\n", table(4))).isEqualTo("# Benchmarks\n");
  }

  private static String otherSections(String page) {
    return page.replaceFirst("(?s)\n## PreferLocal\n.*?(?=\n## )", "");
  }

  private static FaultTable table(int runs) {
    var times =
        new ClientTimes(
            false,
            Map.of(ClientKind.HOST_WATCH, new Gap(100, true)),
            Map.of(Ending.NONE, 3, Ending.RESET, 1, Ending.CLOSED, 1));
    FaultTable table = FaultTable.EMPTY;
    for (RowKey key : PreferLocalSection.ROWS) {
      for (int i = 0; i < runs; i++) {
        table = table.with(key, "any", Samples.HERE, Samples.run(14, 280, 5, null, 50).with(times));
      }
    }
    return table;
  }
}
