package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the nodes whose member answers for another cluster than a majority of the voters.
 *
 * <p>It uses one round alone, and not the member list that this replica knew before. All replicas
 * must come to the same result, also the one on a restored node.
 */
public final class ForeignMembers {
  private ForeignMembers() {}

  /** Empty unless a majority of the voters has answered a linearizable read for one cluster. */
  public static Optional<ExcludedNodes> of(List<NodeFact> nodes, List<Answer> answers) {
    // A member that was restored alone is a majority of its own list. So the longest list counts,
    // and the old cluster is not excluded merely because it has no quorum for a while.
    long voters = views(answers).mapToLong(view -> voters(view).count()).max().orElse(0);
    return answers.stream()
        .map(Answer::clusterId)
        .distinct()
        .filter(cluster -> 2 * proving(answers, cluster) > voters)
        .findFirst()
        .map(cluster -> outside(cluster, nodes, answers));
  }

  /** A member may answer at several addresses, and counts once. */
  private static long proving(List<Answer> answers, long cluster) {
    return views(answers.stream().filter(answer -> answer.read() != null).toList())
        .filter(view -> view.clusterId() == cluster)
        .filter(view -> voters(view).anyMatch(member -> member.id() == view.memberId()))
        .map(MemberView::memberId)
        .distinct()
        .count();
  }

  /** Another cluster may have a member with the name of a node whose own member is fine. */
  private static ExcludedNodes outside(long cluster, List<NodeFact> nodes, List<Answer> answers) {
    Set<String> foreign = new TreeSet<>();
    Set<String> fine = new TreeSet<>();
    for (Answer answer : answers) {
      if (answer.clusterId() != 0) {
        nodeOf(answer, nodes)
            .ifPresent(node -> (answer.clusterId() == cluster ? fine : foreign).add(node.name()));
      }
    }
    foreign.removeAll(fine);
    return new ExcludedNodes(foreign);
  }

  /** A restored member may have any name and URLs, so the address that was asked comes first. */
  private static Optional<NodeFact> nodeOf(Answer answer, List<NodeFact> nodes) {
    return nodes.stream()
        .filter(node -> node.addresses().contains(answer.host()))
        .findFirst()
        .or(
            () ->
                views(List.of(answer))
                    .flatMap(view -> view.members().stream())
                    .filter(member -> member.id() == answer.memberId())
                    .findFirst()
                    .flatMap(member -> Hosts.nodeOf(member, Set.of(), nodes.stream())));
  }

  private static Stream<MemberView> views(List<Answer> answers) {
    return answers.stream().map(Answer::view).filter(Objects::nonNull);
  }

  private static Stream<Member> voters(MemberView view) {
    return view.members().stream().filter(member -> !member.learner());
  }
}
