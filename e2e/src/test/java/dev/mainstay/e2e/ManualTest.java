package dev.mainstay.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.e2e.Manual.Block;
import org.junit.jupiter.api.Test;

class ManualTest {
  @Test
  void noTwoBlocksHaveTheSameName() {
    assertThat(Manual.blocks()).extracting(Block::name).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  void firstLineHasTheNameAndThePlace() {
    // When
    Block block = Manual.block("Point the workers at the address");

    // Then
    assertThat(block.place()).isEqualTo("each worker, one after the other");
    assertThat(block.text()).contains("kubelet.conf").doesNotContain("```");
  }

  @Test
  void missingBlockIsNamed() {
    assertThatThrownBy(() -> Manual.block("Boil an egg"))
        .hasMessage("docs has 0 blocks \"Boil an egg\"");
  }
}
