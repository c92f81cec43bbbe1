package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.Failure;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the nodes whose etcd member has stopped while the others work. */
public final class RefusingMembers {
  private RefusingMembers() {}

  /**
   * Only a closed port counts, because a member that is silent may just be busy. Empty during an
   * election, in which no API server is better than another, and for an external etcd.
   */
  public static Set<String> of(Assessment round, List<Answer> answers) {
    Set<String> refusing = new TreeSet<>();
    for (MemberResult finding : round.findings()) {
      if (round.quorate() && !finding.answered() && refuses(finding, answers)) {
        round.nodes().stream()
            .map(NodeFact::name)
            .filter(name -> name.equals(finding.node()))
            .forEach(refusing::add);
      }
    }
    return refusing;
  }

  /** The port may be closed on purpose at an address that the member does not advertise. */
  private static boolean refuses(MemberResult finding, List<Answer> answers) {
    List<Answer> its =
        answers.stream().filter(a -> Hosts.advertises(finding.member(), a.host())).toList();
    return !its.isEmpty() && its.stream().allMatch(a -> a.failure() == Failure.REFUSED);
  }
}
