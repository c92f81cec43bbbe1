package dev.mainstay.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterStateTest {
  @Test
  void serviceCheckFindsADemotionAndIgnoresResources() {
    var state =
        new ClusterState(Map.of(), Map.of("lan", new ObjectMapper().createObjectNode()), Map.of());

    assertThat(state.checkService(List.of("cp-1")).lines()).containsExactly("cp-1 is demoted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          holders | ready   | generation | nodes | answers | finding
          1       | True    | 2          | 3/3   | true    | ''
          0       | True    | 2          | 3/3   | true    | 192.0.2.1 has 0 holders: []
          2       | True    | 2          | 3/3   | true    | 192.0.2.1 has 2 holders: [cp-1, cp-2]
          1       | False   | 2          | 3/3   | true    | lan is not Ready: Reason text
          1       | Unknown | 2          | 3/3   | true    | lan is not Ready: Reason text
          1       | True    | 1          | 3/3   | true    | lan has the status of an older generation
          1       | True    | 2          | 2/3   | true    | lan has status/readyNodes '2/3' instead of '3/3'
          1       | True    | 2          | 3/3   | false   | a writer gets no answer
          """)
  void findsWhatHasNotRecovered(
      int holders, String ready, int generation, String nodes, boolean answers, String finding)
      throws IOException {
    // Given
    String pool =
        """
        {"kind": "AddressPool", "metadata": {"generation": 2},
         "status": {"observedGeneration": %d, "readyNodes": "%s",
           "conditions": [{"type": "Ready", "status": "%s", "reason": "Reason", "message": "text"}]}}
        """
            .formatted(generation, nodes, ready);
    var state =
        new ClusterState(
            Map.of("192.0.2.1", Schedule.NODES.subList(0, holders)),
            Map.of("lan", new ObjectMapper().readTree(pool)),
            Map.of("a writer", answers));

    // When
    Findings found = state.check();

    // Then
    assertThat(String.join("\n", found.lines())).isEqualTo(finding);
  }
}
