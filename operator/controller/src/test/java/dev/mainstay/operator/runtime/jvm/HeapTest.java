package dev.mainstay.operator.runtime.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the operator collects its heap by itself. */
class HeapTest {
  @ParameterizedTest(name = "calm: {0}, rounds that may collect: {1} of 22")
  @CsvSource({"true, 22", "false, 2"})
  void collectionWaitsForCalmButNotForEver(boolean calm, int rounds) {
    // Given
    var heap = new Heap(() -> calm);

    // Then
    assertThat(Stream.generate(heap::mayCollect).limit(22).filter(may -> may)).hasSize(rounds);
  }

  @ParameterizedTest(name = "{0} MiB in use, {1} after the last collection: {2}")
  @CsvSource({
    // The start of the process leaves much garbage.
    "20, 0, true",
    "1, 0, false",
    "14, 12, false",
    "15, 12, true",
    // With many Nodes more is alive, and more may gather before it is worth the pause.
    "28, 24, false",
    "29, 24, true"
  })
  void heapIsCollectedIfThatFreesMuch(long used, long alive, boolean worthIt) {
    assertThat(Heap.isWorthIt(used << 20, alive << 20)).isEqualTo(worthIt);
  }
}
