package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExportSectionTest {
  @Test
  void showsEachRunInTheUnitOfTheCommand() {
    // Given
    var run =
        ExportSection.Run.parse(
            "The copy needs up to 1221.3 MB of memory, and 238.2 MB in /backups.\n"
                + "millis=21340 peak-kib=409600 files=101");
    var row = new ExportSection.Row(104_000_000, List.of(run, run));

    // When
    Table table = ExportSection.table(List.of(row), Samples.HERE.machine());

    // Then
    assertThat(table.rows().getLast())
        .containsExactly("104 MB", "101", "21.3, 21.3", "420, 420", "1221");
  }
}
