package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.MemberStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The answer of one address in one round.
 *
 * @param host IP literal or name that was asked, without brackets
 * @param failure why the status call failed, or else the read; null if both succeeded
 * @param detail the failure as text for people; empty if there was none
 * @param servedUntil when the first certificate of the server's chain expires; null if the server
 *     showed none
 */
public record Answer(
    String host,
    @Nullable MemberStatus status,
    @Nullable ReadProof read,
    @Nullable MemberView view,
    @Nullable Failure failure,
    String detail,
    @Nullable Instant servedUntil) {

  /** An answer without a certificate. */
  public Answer(
      String host,
      @Nullable MemberStatus status,
      @Nullable ReadProof read,
      @Nullable MemberView view,
      @Nullable Failure failure,
      String detail) {
    this(host, status, read, view, failure, detail, null);
  }

  /** A copy with the expiry of the server's certificate. */
  public Answer withServedUntil(@Nullable Instant time) {
    return new Answer(host, status, read, view, failure, detail, time);
  }

  /** Id of the member that answered, unsigned; 0 if it is not known. */
  public long memberId() {
    return status != null ? status.memberId() : view != null ? view.memberId() : 0;
  }

  /** Id of the cluster that answered, unsigned; 0 if it is not known. */
  public long clusterId() {
    return status != null ? status.clusterId() : view != null ? view.clusterId() : 0;
  }

  /** Whether the member answered everything that it was asked. */
  public boolean complete() {
    return status != null && read == ReadProof.ANSWERED && view != null;
  }

  /** Whether the member itself says that it knows no leader. */
  public boolean leaderless() {
    return status != null && !status.hasLeader() && read == null;
  }
}
