package dev.mainstay.operator.etcd.safety;

import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Urls;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Performance;
import java.util.List;
import java.util.Optional;

/**
 * Whether a member may still live. It is not enough that it does not answer this replica: a
 * firewall or another CA has the same effect, and etcd removes a working member when asked to.
 */
public enum Liveness {
  ANSWERS("it answers; stop it before you remove it"),
  SPEAKS_TLS("its address answers with TLS, so it runs; stop it before you remove it"),
  CONNECTED("another member is connected to it, so it runs; stop it before you remove it"),
  HAS_NODE("a Node has its name or address; delete that Node if it is decommissioned"),
  NODES_UNKNOWN("the nodes cannot be listed now"),
  PEERS_UNKNOWN(
      "the leader's metrics cannot be read, so it is not known whether the leader is connected to"
          + " it"),
  DEAD("there is no sign that it is running");

  private final String evidence;

  Liveness(String evidence) {
    this.evidence = evidence;
  }

  /** Uses the last round, and not the published findings: one sign of life is enough. */
  public static Liveness of(EtcdFacts seen, MemberResult member) {
    long id = member.member().id();
    List<String> hosts =
        member.member().clientUrls().stream().flatMap(url -> Urls.host(url).stream()).toList();
    List<Answer> answers = seen.seen().answers();
    Performance metrics = seen.view().latest().performance();
    if (member.answered() || answers.stream().anyMatch(a -> a.memberId() == id)) {
      return ANSWERS;
    }
    if (answers.stream().anyMatch(a -> hosts.contains(a.host()) && speaksTls(a))) {
      return SPEAKS_TLS;
    }
    if (metrics.connected(id, seen.view().latest().leaderId())) {
      return CONNECTED;
    }
    if (member.node() != null) {
      return HAS_NODE;
    }
    if (!seen.targets().apiReachable()) {
      return NODES_UNKNOWN;
    }
    Optional<MemberResult> leader = seen.leader();
    return leader.flatMap(l -> metrics.page(l.member().id())).isPresent() ? DEAD : PEERS_UNKNOWN;
  }

  /** Whether the member is known to run. */
  public boolean proven() {
    return this == ANSWERS || this == SPEAKS_TLS || this == CONNECTED;
  }

  String evidence() {
    return evidence;
  }

  /** An answer with an id is that of another member, which has got the address. */
  private static boolean speaksTls(Answer answer) {
    Failure failure = answer.failure();
    return answer.memberId() == 0
        && (failure == null
            || failure.answered()
            || failure == Failure.CREDENTIALS_REJECTED
            || failure == Failure.SERVER_UNTRUSTED);
  }
}
