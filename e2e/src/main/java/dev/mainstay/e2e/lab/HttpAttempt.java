package dev.mainstay.e2e.lab;

import dev.mainstay.e2e.lab.OutageReport.Failure;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;

/**
 * Makes attempts on one target. Each one opens a connection for one request. With TLS it makes a
 * full handshake.
 */
final class HttpAttempt implements AutoCloseable {
  /** The kernel repeats a lost SYN after about a second. */
  private static final Duration FIRST_SYN = Duration.ofMillis(900);

  /** Its answer comes from etcd, and is larger than a packet. */
  private static final String STORED_OBJECT =
      "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication";

  /**
   * How an attempt ended.
   *
   * @param failure null if it succeeded
   * @param connected whether the server accepted the first SYN
   */
  record Result(@Nullable Failure failure, boolean connected) {}

  private final InetSocketAddress address;
  private final byte[] request;
  private final Duration timeout;
  private final @Nullable SSLContext tls;
  private final boolean anonymous;
  private final AtomicLong serial = new AtomicLong();
  // This limits the whole attempt. A time-out for each read would not stop a slow handshake.
  private final ScheduledThreadPoolExecutor deadlines = new ScheduledThreadPoolExecutor(1);

  HttpAttempt(String host, int port, boolean secure, String path, Duration timeout) {
    this(host, port, secure ? trustAll() : null, true, path, timeout);
  }

  /** Reads an object as this user. An API server that has lost etcd still answers /version. */
  HttpAttempt(String host, int port, SSLContext user, Duration timeout) {
    this(host, port, user, false, STORED_OBJECT, timeout);
  }

  private HttpAttempt(
      String host,
      int port,
      @Nullable SSLContext tls,
      boolean anonymous,
      String path,
      Duration timeout) {
    this.address = new InetSocketAddress(host, port);
    this.timeout = timeout;
    this.tls = tls;
    this.anonymous = anonymous;
    this.request =
        "GET %s HTTP/1.1\r\nHost: %s\r\nUser-Agent: outage-probe\r\nConnection: close\r\n\r\n"
            .formatted(path, Family.hostPort(host, port))
            .getBytes(StandardCharsets.US_ASCII);
    deadlines.setRemoveOnCancelPolicy(true);
  }

  /**
   * Succeeds if the answer was 200 within the time-out, or 401 for an anonymous request: some API
   * servers refuse that.
   */
  Result run() {
    long began = System.nanoTime();
    boolean connected = false;
    var expired = new AtomicBoolean();
    try (var socket = new Socket()) {
      var deadline =
          deadlines.schedule(
              () -> {
                expired.set(true);
                closeQuietly(socket);
              },
              timeout.toMillis(),
              TimeUnit.MILLISECONDS);
      try {
        socket.setTcpNoDelay(true);
        socket.connect(address, Math.toIntExact(timeout.toMillis()));
        connected = System.nanoTime() - began < FIRST_SYN.toNanos();
        return new Result(exchange(socket), connected);
      } finally {
        deadline.cancel(false);
      }
    } catch (IOException e) {
      return new Result(expired.get() ? Failure.TIMEOUT : kind(e), connected);
    }
  }

  private @Nullable Failure exchange(Socket socket) throws IOException {
    if (tls == null) {
      return ask(socket);
    }
    // Each connection uses a new name, so that no earlier TLS session is resumed. A client that
    // lost its server also needs a full handshake.
    String peer = "probe-" + serial.incrementAndGet();
    try (SSLSocket secure =
        (SSLSocket) tls.getSocketFactory().createSocket(socket, peer, address.getPort(), true)) {
      secure.startHandshake();
      return ask(secure);
    }
  }

  private @Nullable Failure ask(Socket socket) throws IOException {
    socket.getOutputStream().write(request);
    socket.getOutputStream().flush();
    var reader =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
    String status = reader.readLine();
    if (status == null) {
      throw new EOFException("closed before the answer");
    }
    return status.startsWith("HTTP/1.1 200") || (anonymous && status.startsWith("HTTP/1.1 401"))
        ? null
        : Failure.HTTP_STATUS;
  }

  static Failure kind(IOException e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      switch (cause) {
        case SocketTimeoutException t -> {
          return Failure.TIMEOUT;
        }
        case NoRouteToHostException t -> {
          return Failure.UNREACHABLE;
        }
        case ConnectException t -> {
          String text = Objects.requireNonNullElse(t.getMessage(), "");
          return text.contains("refused") ? Failure.REFUSED : Failure.UNREACHABLE;
        }
        case EOFException t -> {
          return Failure.RESET;
        }
        case SocketException t -> {
          return Failure.RESET;
        }
        default -> {}
      }
    }
    return e instanceof SSLException ? Failure.TLS : Failure.RESET;
  }

  static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is not used any more.
    }
  }

  // Trusts all certificates, because the probe only measures whether a server answers.
  static SSLContext trustAll() {
    return trustAll(Conscrypt.isAvailable());
  }

  static SSLContext trustAll(boolean conscrypt) {
    X509TrustManager everybody =
        new X509TrustManager() {
          @Override
          public void checkClientTrusted(X509Certificate[] chain, String authType) {}

          @Override
          public void checkServerTrusted(X509Certificate[] chain, String authType) {}

          @Override
          public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
          }
        };
    try {
      // With Conscrypt a handshake takes a third of the CPU time. At 200 handshakes per second the
      // JDK's implementation would need the cores that the measured servers need.
      SSLContext context =
          conscrypt
              ? SSLContext.getInstance("TLSv1.3", Conscrypt.newProvider())
              : SSLContext.getInstance("TLSv1.3");
      context.init(null, new TrustManager[] {everybody}, null);
      context.getClientSessionContext().setSessionCacheSize(1);
      return context;
    } catch (GeneralSecurityException e) {
      throw new LabException("no TLS in this Java runtime", e);
    }
  }

  @Override
  public void close() {
    deadlines.shutdownNow();
  }
}
