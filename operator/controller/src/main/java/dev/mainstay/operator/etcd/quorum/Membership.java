package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The member list that is taken as the correct one.
 *
 * @param members ascending by unsigned id; empty if no member has ever returned a list
 * @param term raft term of the newest member that returned this list; it serves to compare lists
 * @param index applied index of that member
 * @param differing whether members returned different lists
 * @param contested whether in addition none of the lists has a majority
 */
public record Membership(
    long clusterId,
    List<Member> members,
    long term,
    long index,
    boolean differing,
    boolean contested) {
  public static final Membership NONE = new Membership(0, List.of(), 0, 0, false, false);

  public Membership {
    members = List.copyOf(members);
  }

  /** Whether the answer comes from this cluster. An answer without a cluster id counts as one. */
  boolean owns(Answer answer) {
    return answer.clusterId() == 0 || answer.clusterId() == clusterId;
  }

  public int voters() {
    return (int) members.stream().filter(m -> !m.learner()).count();
  }

  /**
   * Chooses one cluster, and then a member list of that cluster. The list that a majority of its
   * own voters returned is taken. If there is none, the list of the member with the highest term
   * and index is taken, unless the known list is newer: a member that was cut off returns an old
   * list.
   */
  static Membership agreed(List<Answer> answers, Membership known) {
    Map<List<Object>, List<Answer>> byView = new HashMap<>();
    for (Answer answer : answers) {
      if (answer.view() != null && !answer.view().members().isEmpty()) {
        byView.computeIfAbsent(identity(answer.view()), v -> new ArrayList<>()).add(answer);
      }
    }
    boolean differing = byView.size() > 1;
    long cluster = believed(byView.values(), answers, known);
    Membership best = (known.clusterId() == cluster ? known : NONE).with(differing);
    boolean bestHasMajority = false;
    for (List<Answer> supporters : byView.values()) {
      if (requireView(supporters.getFirst()).clusterId() != cluster) {
        continue;
      }
      boolean majority = hasMajority(supporters);
      Membership candidate = of(supporters, differing, differing && !majority);
      if ((majority && !bestHasMajority)
          || (majority == bestHasMajority && candidate.newerOrSameAs(best))) {
        best = candidate;
        bestHasMajority = majority;
      }
    }
    return best;
  }

  /**
   * Chooses the cluster. Terms and majorities can be compared only within one cluster: a single
   * foreign member, asked because of a wrong endpoint, is a majority of itself and may have any
   * term. So the known cluster is kept while any member answers for it. After that, the cluster
   * with the most answers is taken. This happens after a restore, which gives the cluster a new id.
   */
  private static long believed(
      Collection<List<Answer>> byView, List<Answer> answers, Membership known) {
    if (known.clusterId() != 0
        && answers.stream().anyMatch(a -> a.clusterId() == known.clusterId())) {
      return known.clusterId();
    }
    Map<Long, Integer> speakers = new TreeMap<>(Long::compareUnsigned);
    byView.forEach(
        supporters ->
            speakers.merge(
                requireView(supporters.getFirst()).clusterId(), supporters.size(), Integer::sum));
    return speakers.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(known.clusterId());
  }

  /**
   * The parts that must be equal in two views. Names and client URLs are left out, because they are
   * added later, when a member starts.
   */
  private static List<Object> identity(MemberView view) {
    List<Object> parts = new ArrayList<>();
    parts.add(view.clusterId());
    for (Member member : view.members()) {
      parts.add(List.of(member.id(), member.learner(), member.peerUrls()));
    }
    return parts;
  }

  private static boolean hasMajority(List<Answer> supporters) {
    List<Member> members = requireView(supporters.getFirst()).members();
    long voters = members.stream().filter(m -> !m.learner()).count();
    long inFavour =
        members.stream()
            .filter(m -> !m.learner())
            .filter(m -> supporters.stream().anyMatch(a -> requireView(a).memberId() == m.id()))
            .count();
    return inFavour >= voters / 2 + 1;
  }

  private static Membership of(List<Answer> supporters, boolean differing, boolean contested) {
    Membership best = NONE;
    for (Answer answer : supporters) {
      MemberView view = requireView(answer);
      long term = answer.status() == null ? 0 : answer.status().term();
      long index = answer.status() == null ? 0 : answer.status().appliedIndex();
      var own = new Membership(view.clusterId(), view.members(), term, index, differing, contested);
      best = own.newerOrSameAs(best) ? own : best;
    }
    return best;
  }

  private static MemberView requireView(Answer answer) {
    if (answer.view() == null) {
      throw new IllegalStateException("answer without a view: " + answer.host());
    }
    return answer.view();
  }

  private Membership with(boolean differing) {
    return new Membership(clusterId, members, term, index, differing, differing);
  }

  private boolean newerOrSameAs(Membership other) {
    int byTerm = Long.compareUnsigned(term, other.term);
    return byTerm > 0 || (byTerm == 0 && Long.compareUnsigned(index, other.index) >= 0);
  }
}
