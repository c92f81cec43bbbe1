package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.report.ExcludedNodes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link SplitRounds} explains the letters. */
class ForeignMembersTest {
  @ParameterizedTest(name = "{0}: {2}")
  @CsvSource(
      textBlock =
          """
          # MEMBERS, EXCLUDED,  CASE
          AAA,       '',        one cluster
          AA-,       '',        a silent member proves nothing
          AAB,       cp-3,      restored on one node
          BAA,       cp-1,      restored on the first node
          AAb,       cp-3,      the other cluster has no quorum
          AAABB,     cp-4 cp-5, restored on two of five
          AAABC,     cp-4 cp-5, restored twice
          aaB,       ,          an election in the old cluster
          a-B,       ,          the old cluster has lost its quorum
          A-B,       ,          the majority cannot be seen from here
          AABB,      ,          half is no majority
          B--,       '',        the recovery plan has made a cluster of one
          Ba-,       ,          the same while an old member still runs
          BB-,       '',        the first node has joined again
          BBa,       cp-3,      an old member was left running
          """)
  void onlyAMajorityExcludes(String members, String excluded, String name) {
    Round round = SplitRounds.of(members);

    assertThat(names(round.nodes(), round.answers()))
        .as(name)
        .isEqualTo(Optional.ofNullable(excluded));
  }

  @Test
  void memberThatAnswersAtTwoAddressesCountsOnce() {
    // Given
    Round round = SplitRounds.of("A-B");
    Stream<Answer> again = Stream.of(onLoopback(round.answers().getFirst()));

    // Then
    assertThat(names(round.nodes(), Stream.concat(round.answers().stream(), again).toList()))
        .isEmpty();
  }

  @Test
  void answerOnLoopbackBelongsToTheNodeThatItsMemberNames() {
    Round round = SplitRounds.of("AAB");

    assertThat(
            names(
                round.nodes(),
                round.answers().stream().map(ForeignMembersTest::onLoopback).toList()))
        .contains("cp-3");
  }

  @Test
  void foreignMemberWithTheNameOfAGoodNodeExcludesNobody() {
    // Given
    Round round = SplitRounds.of("AAA");
    Stream<Answer> foreign = Stream.of(onLoopback(SplitRounds.of("AAB").answers().getLast()));

    // Then
    assertThat(names(round.nodes(), Stream.concat(round.answers().stream(), foreign).toList()))
        .contains("");
  }

  /** Its API servers ask all members, so none is better than another. */
  @Test
  void externalEtcdExcludesNobody() {
    assertThat(names(List.of(), SplitRounds.of("AAB").answers())).contains("");
  }

  @Test
  void messageNamesTheNodeAndTheService() {
    TopologyView view =
        TopologyViewUpdater.next(TopologyView.INITIAL, SplitRounds.of("AAB"), SimulatedEtcd.RULES);

    assertThat(StateMessage.of(view))
        .contains("excludes the API server of cp-3", ExcludedNodes.ADVICE);
  }

  private static Answer onLoopback(Answer answer) {
    return new Answer("127.0.0.1", null, answer.read(), answer.view(), null, "");
  }

  private static Optional<String> names(List<NodeFact> nodes, List<Answer> answers) {
    return ForeignMembers.of(nodes, answers).map(found -> String.join(" ", found.names()));
  }
}
