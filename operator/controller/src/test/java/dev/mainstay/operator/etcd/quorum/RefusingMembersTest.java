package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.Failure;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link SplitRounds} explains the letters. */
class RefusingMembersTest {
  @ParameterizedTest(name = "{0}, {1}, stacked: {2}")
  @CsvSource({
    "AAA, REFUSED, true, ''",
    "AA-, REFUSED, true, cp-3",
    "-AAA-, REFUSED, true, cp-1 cp-5",
    "AA-, TIMEOUT, true, ''",
    "AA-, UNREACHABLE, true, ''",
    "aa-, REFUSED, true, ''",
    "AA-, REFUSED, false, ''"
  })
  void onlyAClosedPortOnANodeCountsWhileTheOthersHaveALeader(
      String members, Failure failure, boolean stacked, String refusing) {
    // Given
    Round split = SplitRounds.of(members);
    List<Answer> answers =
        split.answers().stream()
            .map(a -> a.failure() == null ? a : new Answer(a.host(), null, null, null, failure, ""))
            .toList();
    Round round =
        EtcdSamples.round(SimulatedEtcd.START, stacked ? split.nodes() : List.of(), true, answers);

    // When
    Set<String> found =
        RefusingMembers.of(Assessor.assess(round, Assessment.NOTHING, id -> false), answers);

    // Then
    assertThat(String.join(" ", found)).isEqualTo(refusing);
  }
}
