package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TableTest {
  @Test
  void fileKeepsEmptyCellsAndNotes() {
    // Given
    Table table = Table.of("times", "a | b | c").withRow("", 1, "").withNotes("One.\nTwo.\n");

    // When, Then
    assertThat(Table.read("times", table.text())).isEqualTo(table);
  }

  @Test
  void rowThatLacksACellIsRefused() {
    // When, Then
    assertThatThrownBy(() -> Table.read("times", "a\tb\n1 2\n"))
        .hasMessageContainingAll("times", "[1 2]", "2 cells");
  }
}
