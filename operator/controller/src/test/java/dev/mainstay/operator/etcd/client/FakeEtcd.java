package dev.mainstay.operator.etcd.client;

import dev.mainstay.operator.etcd.client.pb.AlarmRequest;
import dev.mainstay.operator.etcd.client.pb.AlarmResponse;
import dev.mainstay.operator.etcd.client.pb.ClusterGrpc;
import dev.mainstay.operator.etcd.client.pb.KVGrpc;
import dev.mainstay.operator.etcd.client.pb.MaintenanceGrpc;
import dev.mainstay.operator.etcd.client.pb.MemberListRequest;
import dev.mainstay.operator.etcd.client.pb.MemberListResponse;
import dev.mainstay.operator.etcd.client.pb.MemberRemoveRequest;
import dev.mainstay.operator.etcd.client.pb.MemberRemoveResponse;
import dev.mainstay.operator.etcd.client.pb.MoveLeaderRequest;
import dev.mainstay.operator.etcd.client.pb.MoveLeaderResponse;
import dev.mainstay.operator.etcd.client.pb.RangeRequest;
import dev.mainstay.operator.etcd.client.pb.RangeResponse;
import dev.mainstay.operator.etcd.client.pb.ResponseHeader;
import dev.mainstay.operator.etcd.client.pb.StatusRequest;
import dev.mainstay.operator.etcd.client.pb.StatusResponse;
import dev.mainstay.operator.testing.FreePorts;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A cluster of fake etcd servers with real TLS, on 127.0.0.1 and the following addresses, all with
 * the same port. Tests decide how each server behaves. There is no raft, so it cannot show
 * elections or how long a real member takes to step down.
 */
public final class FakeEtcd implements AutoCloseable {
  /** How one member behaves. */
  public enum Mode {
    UP,
    HANGING,
    ISOLATED,
    LEARNER,
    READ_DENIED,
    READ_HANGING,
    OTHER_CLUSTER,
    NO_MEMBERS,
    UNSTARTED
  }

  /** Number of all calls to all members. */
  public final AtomicInteger calls = new AtomicInteger();

  /** Number of calls by kind. The name says if a call goes through raft. */
  public final Map<String, Integer> byKind = new ConcurrentHashMap<>();

  /** Number of connections to all members so far. */
  public final AtomicInteger connections = new AtomicInteger();

  /** The errors in the status of every member. */
  public volatile List<String> alarms = List.of();

  /** The server certificate of members that are started later. */
  public volatile String certificate = "server";

  public volatile String version = "3.6.4";

  /** In bytes; 0 if the members tell none. Their files are empty. */
  public volatile long quota;

  /** Id of the leader. */
  public volatile long leader = 1;

  /** The raft term. Each move of the leader begins a new one. */
  public final AtomicInteger term = new AtomicInteger(7);

  /** Whether the client lacks the right to move the leader or to remove a member. */
  public volatile boolean movesDenied;

  /** Ids of the members that were removed. */
  public final Set<Long> removed = ConcurrentHashMap.newKeySet();

  private final int port;
  private final Map<Integer, Server> servers = new ConcurrentHashMap<>();
  private final Map<Integer, Mode> modes = new ConcurrentHashMap<>();

  private FakeEtcd() throws IOException {
    port = FreePorts.next();
  }

  /** Starts the members 1 to n. The leader is cp-1. */
  public static FakeEtcd of(Mode... modes) throws IOException {
    var cluster = new FakeEtcd();
    for (int i = 1; i <= modes.length; i++) {
      cluster.modes.put(i, modes[i - 1]);
    }
    for (int i = 1; i <= modes.length; i++) {
      if (modes[i - 1] != Mode.UNSTARTED) {
        cluster.start(i);
      }
    }
    return cluster;
  }

  public static String host(int i) {
    return "127.0.0." + i;
  }

  public int port() {
    return port;
  }

  public int size() {
    return modes.size();
  }

  public URI url(int i) {
    return URI.create("https://" + host(i) + ":" + port);
  }

  public void mode(int i, Mode mode) {
    modes.put(i, mode);
  }

  /** Starts the server of a member in its current mode, by default UP. */
  public void start(int i) throws IOException {
    servers.put(
        i,
        NettyServerBuilder.forAddress(
                new InetSocketAddress(host(i), port),
                TlsServerCredentials.newBuilder()
                    .keyManager(file(certificate + ".crt"), file(certificate + ".key"))
                    .trustManager(file("ca.crt"))
                    .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                    .build())
            .addTransportFilter(
                new ServerTransportFilter() {
                  @Override
                  public Attributes transportReady(Attributes attributes) {
                    connections.incrementAndGet();
                    return attributes;
                  }
                })
            .addService(new Kv(i))
            .addService(new Cluster(i))
            .addService(new Maintenance(i))
            .build()
            .start());
  }

  /** Stops the server, so that its port refuses connections. */
  public void kill(int i) throws InterruptedException {
    Server server = servers.remove(i);
    if (server != null) {
      server.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
      // Java closes the socket only at its selector's next turn, which may come after that.
      for (int tries = 0; listens(i); tries++) {
        if (tries == 6000) {
          throw new IllegalStateException(
              url(i) + " is still open a minute after its server ended");
        }
        Thread.sleep(10);
      }
    }
  }

  private boolean listens(int i) {
    try (var socket = new Socket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(host(i), port));
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  @Override
  public void close() throws InterruptedException {
    for (int i : List.copyOf(servers.keySet())) {
      kill(i);
    }
  }

  private static File file(String name) {
    return TestTls.SOURCE.resolve(name).toFile();
  }

  private Mode called(int i, String kind) {
    calls.incrementAndGet();
    byKind.merge(kind, 1, Integer::sum);
    return mode(i);
  }

  private Mode mode(int i) {
    return modes.getOrDefault(i, Mode.UP);
  }

  private ResponseHeader header(int i) {
    long cluster = mode(i) == Mode.OTHER_CLUSTER ? 0xBAD : 0xC1;
    return ResponseHeader.newBuilder()
        .setClusterId(cluster)
        .setMemberId(i)
        .setRaftTerm(term.get())
        .build();
  }

  private MemberListResponse memberList(int i) {
    var answer = MemberListResponse.newBuilder().setHeader(header(i));
    for (int m = 1; m <= modes.size(); m++) {
      var member =
          dev.mainstay.operator.etcd.client.pb.Member.newBuilder()
              .setID(m)
              .addPeerURLs("https://" + host(m) + ":2380")
              .setIsLearner(mode(m) == Mode.LEARNER);
      if (mode(m) != Mode.UNSTARTED) {
        member.setName("cp-" + m).addClientURLs("https://" + host(m) + ":2379");
      }
      if (!removed.contains(member.getID())) {
        answer.addMembers(member);
      }
    }
    return answer.build();
  }

  private static <T> void answer(StreamObserver<T> to, T value) {
    to.onNext(value);
    to.onCompleted();
  }

  private static <T> void fail(StreamObserver<T> to, Status status, String text) {
    to.onError(status.withDescription(text).asRuntimeException());
  }

  private static final String LEARNER_REFUSAL = "etcdserver: rpc not supported for learner";

  private final class Kv extends KVGrpc.KVImplBase {
    private final int i;

    Kv(int i) {
      this.i = i;
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> to) {
      switch (called(i, request.getSerializable() ? "local read" : "linearizable read")) {
        case UP, OTHER_CLUSTER, NO_MEMBERS, UNSTARTED ->
            answer(to, RangeResponse.newBuilder().setHeader(header(i)).build());
        case HANGING, ISOLATED, READ_HANGING -> {}
        case LEARNER -> fail(to, Status.UNAVAILABLE, LEARNER_REFUSAL);
        case READ_DENIED -> fail(to, Status.PERMISSION_DENIED, "etcdserver: permission denied");
      }
    }
  }

  private final class Cluster extends ClusterGrpc.ClusterImplBase {
    private final int i;

    Cluster(int i) {
      this.i = i;
    }

    @Override
    public void memberRemove(MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> to) {
      if (called(i, "member remove") == Mode.HANGING) {
        return;
      }
      if (movesDenied) {
        fail(to, Status.PERMISSION_DENIED, "etcdserver: permission denied");
      } else if (removed.add(request.getID())) {
        answer(to, MemberRemoveResponse.getDefaultInstance());
      } else {
        fail(to, Status.NOT_FOUND, "etcdserver: member not found");
      }
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> to) {
      switch (called(
          i, request.getLinearizable() ? "linearizable member list" : "local member list")) {
        case UP, ISOLATED, READ_DENIED, READ_HANGING, OTHER_CLUSTER, UNSTARTED ->
            answer(to, FakeEtcd.this.memberList(i));
        case NO_MEMBERS -> answer(to, MemberListResponse.newBuilder().setHeader(header(i)).build());
        case HANGING -> {}
        case LEARNER -> fail(to, Status.UNAVAILABLE, LEARNER_REFUSAL);
      }
    }
  }

  private final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
    private final int i;

    Maintenance(int i) {
      this.i = i;
    }

    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> to) {
      if (called(i, "move leader") == Mode.HANGING) {
        return;
      }
      if (movesDenied) {
        fail(to, Status.PERMISSION_DENIED, "etcdserver: permission denied");
      } else if (i != leader) {
        fail(to, Status.FAILED_PRECONDITION, "etcdserver: not leader");
      } else {
        leader = request.getTargetID();
        term.incrementAndGet();
        answer(to, MoveLeaderResponse.getDefaultInstance());
      }
    }

    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> to) {
      String ended = "memberID:" + request.getMemberID() + " alarm:NOSPACE";
      alarms = alarms.stream().filter(alarm -> !alarm.equals(ended)).toList();
      answer(to, AlarmResponse.getDefaultInstance());
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> to) {
      Mode mode = called(i, "status");
      if (mode != Mode.HANGING) {
        answer(
            to,
            StatusResponse.newBuilder()
                .setHeader(header(i))
                .setVersion(version)
                .setDbSizeQuota(quota)
                .setLeader(mode == Mode.ISOLATED ? 0 : leader)
                .setRaftTerm(term.get())
                .setRaftAppliedIndex(100)
                .setIsLearner(mode == Mode.LEARNER)
                .addAllErrors(alarms)
                .build());
      }
    }
  }
}
