package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Member;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Rounds with more than one cluster. Each letter is the member of one node: {@code A} belongs to
 * the first cluster, which lists all nodes, and {@code B} to a new one of the nodes with that
 * letter. A small letter answers without a quorum, and {@code -} is silent.
 */
public final class SplitRounds {
  private SplitRounds() {}

  public static Round of(String members) {
    List<NodeFact> nodes =
        indexes(members).mapToObj(i -> EtcdSamples.node("cp-" + (i + 1), host(i), true)).toList();
    List<Answer> answers = indexes(members).mapToObj(i -> answer(members, i)).toList();
    return EtcdSamples.round(SimulatedEtcd.START, nodes, true, answers);
  }

  private static Answer answer(String members, int node) {
    char letter = members.charAt(node);
    if (letter == '-') {
      return new Answer(host(node), null, null, null, Failure.REFUSED, "refused");
    }
    char cluster = Character.toUpperCase(letter);
    List<Member> list =
        indexes(members)
            .filter(i -> cluster == 'A' || Character.toUpperCase(members.charAt(i)) == cluster)
            .mapToObj(i -> member(cluster, i))
            .toList();
    var view = new MemberView(cluster, member(cluster, node).id(), list);
    return new Answer(
        host(node), null, letter == cluster ? ReadProof.ANSWERED : null, view, null, "");
  }

  private static Member member(char cluster, int node) {
    return EtcdSamples.voter(100L * cluster + node, "cp-" + (node + 1), host(node));
  }

  private static IntStream indexes(String members) {
    return IntStream.range(0, members.length());
  }

  private static String host(int node) {
    return "192.0.2." + (node + 11);
  }
}
