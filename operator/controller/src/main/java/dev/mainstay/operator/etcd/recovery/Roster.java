package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.Assessment;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Membership;
import dev.mainstay.operator.etcd.recovery.Peer.Position;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The members of one cluster, in the order of its member list. */
public record Roster(long clusterId, List<Peer> peers) {
  static final Roster NONE = new Roster(0, List.of());

  public Roster {
    peers = List.copyOf(peers);
  }

  /** The members of this round. What it does not tell about a member stays as it was. */
  Roster after(Assessment seen, Instant now) {
    return new Roster(
        seen.membership().clusterId(),
        seen.findings().stream().map(finding -> after(finding, seen, now)).toList());
  }

  private Peer after(MemberResult finding, Assessment seen, Instant now) {
    long id = finding.member().id();
    Peer before = peer(id).orElse(new Peer(finding.member(), null, null, null, false));
    MemberStatus status = finding.status();
    boolean alarmsKnown = seen.findings().stream().anyMatch(f -> f.status() != null);
    return new Peer(
        finding.member(),
        finding.node() != null ? finding.node() : before.node(),
        status != null && status.clusterId() == seen.membership().clusterId()
            ? new Position(
                status.version(), status.term(), status.raftIndex(), status.appliedIndex())
            : before.position(),
        finding.good() && seen.quorate() ? now : before.tookPart(),
        seen.alarms().contains(new Alarm(Alarm.Kind.CORRUPT, id))
            || (before.corrupt() && !(alarmsKnown && seen.quorate())));
  }

  /**
   * Whether this list belongs to a cluster that was made out of one member. A restore gives it a
   * new id. The reset of k3s and RKE2 keeps the id, and drops all other members at once.
   */
  boolean replacedBy(Membership list) {
    long kept = list.members().stream().filter(m -> peer(m.id()).isPresent()).count();
    return !peers.isEmpty() && (list.clusterId() != clusterId || (voters() > 1 && kept < 2));
  }

  Optional<Peer> peer(long id) {
    return peers.stream().filter(p -> p.member().id() == id).findFirst();
  }

  List<Peer> others(Peer one) {
    return peers.stream().filter(p -> !p.equals(one)).toList();
  }

  int voters() {
    return (int) peers.stream().filter(p -> !p.member().learner()).count();
  }
}
