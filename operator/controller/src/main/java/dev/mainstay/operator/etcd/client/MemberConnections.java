package dev.mainstay.operator.etcd.client;

import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps one gRPC connection for each member, and replaces broken and old ones. Thread-safe. */
final class MemberConnections {
  private static final int MAX_CONNECTIONS = 64;

  /** After this many rounds a connection is replaced. That is an hour at the default interval. */
  private static final int ROUNDS = 1800;

  private final TlsFiles files;
  private final ExecutorService threads;
  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("etcd-client", true), NioIoHandler.newFactory());
  private final Map<URI, MemberConnection> connections = new ConcurrentHashMap<>();
  private volatile @Nullable ChannelCredentials credentials;

  MemberConnections(TlsFiles files, ExecutorService threads) {
    this.files = files;
    this.threads = threads;
  }

  /** The next calls open new connections with these credentials. */
  void use(ChannelCredentials next) {
    credentials = next;
    closeConnections();
  }

  void close() {
    closeConnections();
    // The executor is not closed, because it would reject the last tasks. Virtual threads end with
    // their tasks.
    var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  /**
   * {@code first}: whether this call is the first of a round. If it gets no answer, the connection
   * is broken.
   */
  <Q, A> A call(URI url, Duration timeout, MethodDescriptor<Q, A> method, Q question, boolean first)
      throws EtcdCallException {
    if (first) {
      reopen(url);
    }
    MemberConnection connection = connection(url, timeout);
    try {
      return ClientCalls.blockingUnaryCall(
          connection.channel(),
          method,
          CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS),
          question);
    } catch (StatusRuntimeException e) {
      EtcdCallException failed = EtcdCallException.of(e);
      if (!failed.failure().answered() && (first || failed.failure() != Failure.TIMEOUT)) {
        // The next call opens a new connection. gRPC's own back-off could wait for minutes after
        // the member has come back.
        drop(url, connection);
      }
      throw failed;
    }
  }

  private MemberConnection connection(URI url, Duration timeout) throws EtcdCallException {
    ChannelCredentials current = credentials;
    if (current == null) {
      throw new EtcdCallException(
          Failure.CREDENTIALS_MISSING, "no credentials in " + files.title(), null);
    }
    if (connections.size() >= MAX_CONNECTIONS) {
      // Some belong to removed members; the others are opened again by the next call.
      closeConnections();
    }
    return connections.computeIfAbsent(
        url, u -> MemberConnection.open(u, current, timeout, loop, threads));
  }

  /**
   * Replaces old connections. Only a new handshake shows a certificate that was renewed without a
   * restart.
   */
  void reopen(URI url) {
    MemberConnection connection = connections.get(url);
    if (connection != null && connection.rounds().incrementAndGet() > ROUNDS) {
      drop(url, connection);
    }
  }

  private void drop(URI url, MemberConnection connection) {
    connections.remove(url, connection);
    connection.close();
  }

  private void closeConnections() {
    connections.forEach(this::drop);
  }
}
