package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeResourceTest {
  @ParameterizedTest
  @CsvSource({
    "999, 255, 253, false",
    "20000, 1, 1, true",
    "1, 20000, 1, true",
    "1, 1, 1000000, true"
  })
  void nodePastALimitKeepsItsRoleAndAddress(int labelCount, int names, int length, boolean past) {
    // Given
    Map<String, String> labels = new TreeMap<>(Map.of(Labels.CONTROL_PLANE, ""));
    IntStream.range(0, labelCount).forEach(i -> labels.put("a" + i, ""));
    var addresses = new ArrayList<>(List.of(Map.of("type", "InternalIP", "address", "192.0.2.11")));
    addresses.addAll(
        Collections.nCopies(names, Map.of("type", "Hostname", "address", "a".repeat(length))));

    // When
    NodeResource read =
        new KubeJson()
            .convertValue(
                Map.of(
                    "metadata", Map.of("labels", labels), "status", Map.of("addresses", addresses)),
                NodeResource.class);

    // Then
    assertThat(read.oversized()).isEqualTo(past);
    assertThat(read.node().labels()).containsKey(Labels.CONTROL_PLANE).hasSizeLessThan(1002);
    assertThat(read.node().addresses())
        .contains("192.0.2.11")
        .hasSizeLessThan(257)
        .allMatch(address -> address.length() <= 253);
  }
}
