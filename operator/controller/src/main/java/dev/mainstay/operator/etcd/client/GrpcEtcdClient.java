package dev.mainstay.operator.etcd.client;

import com.google.protobuf.ByteString;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.TlsFiles.Content;
import dev.mainstay.operator.etcd.client.pb.AlarmRequest;
import dev.mainstay.operator.etcd.client.pb.ClusterGrpc;
import dev.mainstay.operator.etcd.client.pb.CompactionRequest;
import dev.mainstay.operator.etcd.client.pb.DefragmentRequest;
import dev.mainstay.operator.etcd.client.pb.KVGrpc;
import dev.mainstay.operator.etcd.client.pb.MaintenanceGrpc;
import dev.mainstay.operator.etcd.client.pb.MemberListRequest;
import dev.mainstay.operator.etcd.client.pb.MemberListResponse;
import dev.mainstay.operator.etcd.client.pb.MemberRemoveRequest;
import dev.mainstay.operator.etcd.client.pb.MoveLeaderRequest;
import dev.mainstay.operator.etcd.client.pb.RangeRequest;
import dev.mainstay.operator.etcd.client.pb.ResponseHeader;
import dev.mainstay.operator.etcd.client.pb.StatusRequest;
import dev.mainstay.operator.etcd.client.pb.StatusResponse;
import dev.mainstay.operator.status.Layout;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Talks gRPC over HTTP/2 with mutual TLS, and keeps one connection per member. It reads metrics
 * over HTTP/1.1 with the same credentials.
 */
public final class GrpcEtcdClient implements EtcdClient {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcEtcdClient.class);

  private static final RangeRequest READ =
      RangeRequest.newBuilder()
          // The same key as in etcdctl's health check; it need not exist.
          .setKey(ByteString.copyFromUtf8("health"))
          .setLimit(1)
          .setKeysOnly(true)
          .build();

  private final TlsFiles files;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final MetricsClient metrics = new MetricsClient(threads);
  private final ServedCertificates served = new ServedCertificates();
  private final MemberConnections connections;
  private final Object credentialsLock = new Object();
  private @Nullable Content content;

  /** The last warning about the certificate files; empty if they are valid. */
  private String complaint = "";

  public GrpcEtcdClient(TlsFiles files) {
    this.files = files;
    connections = new MemberConnections(files, threads);
  }

  @Override
  public void refreshCredentials() throws EtcdCallException {
    synchronized (credentialsLock) {
      try {
        Content now = files.read();
        if (now.equals(content)) {
          complaint = "";
          return;
        }
        TlsFiles.Credentials both = files.credentials(now, served);
        connections.use(both.grpc());
        metrics.use(both.https());
        content = now;
        complaint = "";
      } catch (EtcdCallException e) {
        // While the files are being replaced, they may not fit together. The old credentials still
        // work, so this is an error only if there are none.
        if (content == null) {
          throw e;
        }
        warnOnce(String.valueOf(e.getMessage()));
      }
    }
  }

  @Override
  public Layout layout() {
    return files.layout();
  }

  /** Logs a message only once, because the files are read in every round. */
  private void warnOnce(String message) {
    if (!message.equals(complaint)) {
      complaint = message;
      LOG.atWarn()
          .addKeyValue("error", message)
          .log(
              "cannot load the changed etcd certificate files; using the previous ones until they"
                  + " expire");
    }
  }

  @Override
  public MemberStatus status(URI clientUrl, Duration timeout) throws EtcdCallException {
    StatusResponse answer =
        connections.call(
            clientUrl,
            timeout,
            MaintenanceGrpc.getStatusMethod(),
            StatusRequest.getDefaultInstance(),
            true);
    requireMember(answer.getHeader());
    return new MemberStatus(
        answer.getHeader().getClusterId(),
        answer.getHeader().getMemberId(),
        answer.getVersion(),
        answer.getLeader(),
        answer.getRaftTerm(),
        answer.getRaftAppliedIndex(),
        answer.getIsLearner(),
        answer.getErrorsList(),
        answer.getRaftIndex(),
        new MemberStatus.Space(
            answer.getDbSize(), answer.getDbSizeInUse(), answer.getDbSizeQuota()));
  }

  @Override
  public ReadProof linearizableRead(URI clientUrl, Duration timeout) throws EtcdCallException {
    try {
      var _ = connections.call(clientUrl, timeout, KVGrpc.getRangeMethod(), READ, false);
      return ReadProof.ANSWERED;
    } catch (EtcdCallException e) {
      if (e.deniedAfterQuorum()) {
        return ReadProof.DENIED;
      }
      throw e;
    }
  }

  @Override
  public boolean worksAsBefore(URI clientUrl, MemberStatus known, Duration timeout) {
    connections.reopen(clientUrl);
    try {
      ResponseHeader now =
          connections.call(clientUrl, timeout, KVGrpc.getRangeMethod(), READ, false).getHeader();
      return now.getClusterId() == known.clusterId()
          && now.getMemberId() == known.memberId()
          && now.getRaftTerm() == known.term();
    } catch (EtcdCallException e) {
      return false; // the caller asks in full, and gets the reason there
    }
  }

  @Override
  public String localValue(URI clientUrl, String key, Duration timeout) throws EtcdCallException {
    var request =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setSerializable(true)
            .build();
    var answer = connections.call(clientUrl, timeout, KVGrpc.getRangeMethod(), request, false);
    return answer.getKvsCount() == 0 ? "" : answer.getKvs(0).getValue().toStringUtf8();
  }

  @Override
  public MemberView localMembers(URI clientUrl, Duration timeout) throws EtcdCallException {
    MemberListResponse answer =
        connections.call(
            clientUrl,
            timeout,
            ClusterGrpc.getMemberListMethod(),
            MemberListRequest.getDefaultInstance(),
            false);
    requireMember(answer.getHeader());
    return new MemberView(
        answer.getHeader().getClusterId(),
        answer.getHeader().getMemberId(),
        answer.getMembersList().stream()
            .limit(16)
            .map(
                m ->
                    new Member(
                        m.getID(),
                        m.getName(),
                        m.getIsLearner(),
                        m.getPeerURLsList(),
                        m.getClientURLsList()))
            .toList());
  }

  @Override
  public void moveLeader(URI leaderUrl, long targetId, Duration timeout) throws EtcdCallException {
    var request = MoveLeaderRequest.newBuilder().setTargetID(targetId).build();
    var _ =
        connections.call(leaderUrl, timeout, MaintenanceGrpc.getMoveLeaderMethod(), request, false);
  }

  @Override
  public void removeMember(URI clientUrl, long memberId, Duration timeout)
      throws EtcdCallException {
    var request = MemberRemoveRequest.newBuilder().setID(memberId).build();
    try {
      var _ =
          connections.call(clientUrl, timeout, ClusterGrpc.getMemberRemoveMethod(), request, false);
    } catch (EtcdCallException e) {
      e.throwUnless("etcdserver: member not found");
    }
  }

  @Override
  public long revision(URI clientUrl, Duration timeout) throws EtcdCallException {
    return connections
        .call(clientUrl, timeout, KVGrpc.getRangeMethod(), READ, false)
        .getHeader()
        .getRevision();
  }

  @Override
  public void compact(URI clientUrl, long revision, Duration timeout) throws EtcdCallException {
    var request = CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build();
    try {
      var _ = connections.call(clientUrl, timeout, KVGrpc.getCompactMethod(), request, false);
    } catch (EtcdCallException e) {
      e.throwUnless("etcdserver: mvcc: required revision has been compacted");
    }
  }

  @Override
  public void defragment(URI clientUrl, Duration timeout) throws EtcdCallException {
    var request = DefragmentRequest.getDefaultInstance();
    var _ =
        connections.call(clientUrl, timeout, MaintenanceGrpc.getDefragmentMethod(), request, false);
  }

  @Override
  public void disarmNoSpace(URI clientUrl, long memberId, Duration timeout)
      throws EtcdCallException {
    var request =
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.Action.DEACTIVATE)
            .setAlarm(AlarmRequest.Type.NOSPACE)
            .setMemberID(memberId)
            .build();
    var _ = connections.call(clientUrl, timeout, MaintenanceGrpc.getAlarmMethod(), request, false);
  }

  @Override
  public MemberMetrics metrics(URI clientUrl, Duration timeout) throws EtcdCallException {
    return metrics.read(clientUrl, timeout);
  }

  @Override
  public Optional<Instant> servedUntil(URI clientUrl) {
    return served.until(clientUrl);
  }

  @Override
  public void close() {
    connections.close();
    metrics.close();
  }

  /** An answer without a header has an empty one. */
  private static void requireMember(ResponseHeader header) throws EtcdCallException {
    if (header.getMemberId() == 0) {
      throw new EtcdCallException(
          Failure.ERROR, "the response has no member ID: not an etcd server", null);
    }
  }
}
