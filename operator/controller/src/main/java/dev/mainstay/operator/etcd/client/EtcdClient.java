package dev.mainstay.operator.etcd.client;

import dev.mainstay.operator.status.Layout;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * All requests of Mainstay to etcd. Only {@link #moveLeader}, {@link #removeMember}, {@link
 * #compact}, {@link #defragment} and {@link #disarmNoSpace} change anything. If etcd has users,
 * they need root. There is no request that lists alarms, because up to etcd 3.7 it would be a raft
 * proposal. Thread-safe.
 *
 * <p>Every call goes to exactly one member. {@code clientUrl} has the scheme https, a host and a
 * port. {@code timeout} is more than 0 ms, and covers the whole call with connection and TLS
 * handshake.
 */
public interface EtcdClient extends AutoCloseable {
  /**
   * Reads the credentials on disk again. If they have changed, the next calls use the new ones.
   *
   * @throws EtcdCallException with {@link Failure#CREDENTIALS_MISSING} if there are no usable ones;
   *     try again once the files exist
   */
  void refreshCredentials() throws EtcdCallException;

  /**
   * Asks a member for its own state. This needs no quorum and works for learners too.
   *
   * @throws EtcdCallException if the member gave no answer; retrying is safe
   * @see <a href="https://etcd.io/docs/v3.6/dev-guide/api_reference_v3/">etcd API, Status</a>
   */
  MemberStatus status(URI clientUrl, Duration timeout) throws EtcdCallException;

  /**
   * Reads through the leader. One success proves that a majority of the voters participates.
   *
   * @return how the quorum was proven. If etcd refuses the read for lack of permission, that proves
   *     it too, because etcd checks the permission last.
   * @throws EtcdCallException if quorum was not proven; retrying is safe
   */
  ReadProof linearizableRead(URI clientUrl, Duration timeout) throws EtcdCallException;

  /**
   * Whether a linearizable read succeeds, and the member, its cluster and its raft term are still
   * those of {@code known}. A single request proves that the member works as before. False also
   * means that it gave no answer.
   */
  boolean worksAsBefore(URI clientUrl, MemberStatus known, Duration timeout);

  /**
   * Reads a key from the member's own data, without a quorum.
   *
   * @return the value as UTF-8, less than 1 MiB; an empty text if the key does not exist
   * @throws EtcdCallException if the member gave no answer, or our user may not read the key
   */
  String localValue(URI clientUrl, String key, Duration timeout) throws EtcdCallException;

  /**
   * Asks a member for its own copy of the member list. This needs no quorum, but the copy may be
   * old, so compare those of a majority. Learners refuse this call.
   *
   * @return 0 to 16 members, ascending by unsigned id, voters and learners; immutable
   * @throws EtcdCallException if the member gave no answer; retrying is safe
   * @see <a href="https://etcd.io/docs/v3.6/dev-guide/api_reference_v3/">etcd API, MemberList with
   *     {@code linearizable=false}, since 3.5</a>
   */
  MemberView localMembers(URI clientUrl, Duration timeout) throws EtcdCallException;

  /**
   * Asks the leader to hand over to the voter {@code targetId}, and returns when that one leads.
   * etcd drops writes meanwhile.
   *
   * @throws EtcdCallException if the member does not lead, the target is no voter, or etcd has
   *     users and ours is not root. After a timeout the move may still happen. Retrying is safe.
   */
  void moveLeader(URI leaderUrl, long targetId, Duration timeout) throws EtcdCallException;

  /**
   * Asks a voter to remove another member for good. A member that is already gone is no error.
   *
   * @throws EtcdCallException if etcd refuses, because too few members would be left. After a
   *     timeout the removal may still happen.
   */
  void removeMember(URI clientUrl, long memberId, Duration timeout) throws EtcdCallException;

  /**
   * The current revision of the keys, from a linearizable read. So an answer also proves a quorum,
   * and that this member has caught up.
   */
  long revision(URI clientUrl, Duration timeout) throws EtcdCallException;

  /**
   * Lets all members drop the versions of keys that were replaced or deleted up to {@code
   * revision}. Returns when this member has finished, also if the revision was compacted before.
   *
   * @throws EtcdCallException after a timeout, the compaction may go on. Retrying is safe.
   */
  void compact(URI clientUrl, long revision, Duration timeout) throws EtcdCallException;

  /**
   * Lets this member copy its data to a new file. It answers nothing meanwhile. A {@link #status}
   * without an answer closes the connection, so do not use the client of a prober.
   *
   * @throws EtcdCallException if the disk has no room for the copy. After a timeout the member goes
   *     on.
   */
  void defragment(URI clientUrl, Duration timeout) throws EtcdCallException;

  /** Ends the alarm NOSPACE that {@code memberId} has raised, if there is one, and no other. */
  void disarmNoSpace(URI clientUrl, long memberId, Duration timeout) throws EtcdCallException;

  /**
   * Reads the metrics of a member from {@code /metrics} on its client port. The page is not part of
   * etcd's API. k3s and RKE2 do not serve it, and such a member is not less healthy.
   *
   * @throws EtcdCallException if the page is missing, too large, or not that of an etcd member
   */
  MemberMetrics metrics(URI clientUrl, Duration timeout) throws EtcdCallException;

  /**
   * When the first certificate of the member's chain expires, whether or not it is trusted. This
   * sends no request. The value comes from the last TLS handshake of another call; empty before the
   * first one.
   */
  Optional<Instant> servedUntil(URI clientUrl);

  /** Whose certificates this client uses now. OTHER unless they are a distribution's own. */
  default Layout layout() {
    return Layout.OTHER;
  }

  /** Closes all connections. Later calls fail. */
  @Override
  void close();

  /** How a linearizable read proved a quorum. */
  enum ReadProof {
    ANSWERED,
    /** The read was refused for lack of permission, which etcd checks after the quorum round. */
    DENIED
  }

  /** The member list of one member. Ids are unsigned. */
  record MemberView(long clusterId, long memberId, List<Member> members) {
    public MemberView {
      members =
          members.stream().sorted(Comparator.comparing(Member::id, Long::compareUnsigned)).toList();
    }
  }
}
