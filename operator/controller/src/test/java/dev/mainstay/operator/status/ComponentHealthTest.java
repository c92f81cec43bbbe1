package dev.mainstay.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComponentHealthTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          SCHEDULERS                    | STATUS  | MESSAGE
          UP UP UP                      | TRUE    | runs on 3 of 3 nodes.
          UP RESTARTING UP              | TRUE    | runs on 3 of 3 nodes.
          UP DOWN NEVER_ANSWERED        | FALSE   | runs on 1 of 3 nodes; down on cp-2, cp-3.
          UP DOWN UNKNOWN               | FALSE   | runs on 1 of 3 nodes; down on cp-2; not known on cp-3.
          DOWN NEVER_ANSWERED           | FALSE   | runs on 0 of 2 nodes; down on cp-1, cp-2.
          UP AWAITED UNKNOWN            | UNKNOWN | runs on 1 of 3 nodes; not known on cp-2, cp-3.
          NEVER_ANSWERED NEVER_ANSWERED | UNKNOWN | has not been seen on its usual health port
          """)
  void conditionClaimsOnlyWhatWasSeen(String states, ConditionStatus status, String message) {
    // When
    ConditionResult line = ComponentSamples.schedulers(states).line();

    // Then
    assertThat(line.status()).isEqualTo(status);
    assertThat(line.message()).startsWith("kube-scheduler " + message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          SCHEDULERS             | LEAVING | NEEDED
          UP UP DOWN             | none    | []
          UP UP DOWN             | cp-2    | [cp-1]
          UP DOWN NEVER_ANSWERED | none    | [cp-1]
          UP RESTARTING AWAITED  | none    | [cp-1]
          RESTARTING DOWN DOWN   | none    | [cp-1]
          RESTARTING RESTARTING  | none    | []
          UP DOWN UNKNOWN        | none    | []
          UP DOWN UNKNOWN        | cp-3    | [cp-1]
          UNKNOWN DOWN DOWN      | none    | []
          UP                     | none    | []
          DOWN DOWN DOWN         | none    | []
          AWAITED NEVER_ANSWERED | none    | []
          """)
  void nodeIsNeededOnlyIfAllOthersWereSeenToFail(String states, String leaving, String needed) {
    // Given
    ComponentHealth health = ComponentSamples.schedulers(states);

    // When
    List<String> nodes =
        health.nodes().keySet().stream()
            .filter(node -> !health.onlyOn(node, Set.of(leaving)).isEmpty())
            .toList();

    // Then
    assertThat(nodes).hasToString(needed);
  }
}
