package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.endpoint.observe.PortCheck.Result;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Connects as a client does, and completes a TLS handshake. An API server logs an error for each
 * connection that ends earlier.
 */
final class Handshake {
  /** Long enough for the kernel to repeat a lost SYN once. */
  private static final int STEP_MILLIS = 2000;

  /** The limit of a step starts again with each byte that arrives, so all together have one too. */
  private static final long STEPS = 3;

  static final Duration WHOLE = Duration.ofMillis(STEPS * STEP_MILLIS);

  private final SSLContext tls = CertificateReader.acceptingAll();
  private final InetSocketAddress target;
  private final ExecutorService threads;
  private final int stepMillis;

  /** {@code threads}: one virtual thread per task. An interrupt closes such a thread's socket. */
  Handshake(InetSocketAddress target, ExecutorService threads) {
    this(target, threads, STEP_MILLIS);
  }

  Handshake(InetSocketAddress target, ExecutorService threads, int stepMillis) {
    this.stepMillis = stepMillis;
    this.target = target;
    this.threads = threads;
  }

  /** What follows the handshake. It fails the attempt by throwing. */
  interface Exchange {
    void run(SSLSocket socket) throws IOException;
  }

  /** No request follows, so anonymous access does not matter, and the audit log gets no entry. */
  Result attempt() {
    return attempt(Handshake::leave);
  }

  Result attempt(Exchange then) {
    Future<Result> running = threads.submit(() -> connect(then));
    try {
      return running.get(STEPS * stepMillis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      return Result.NO_HANDSHAKE;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Result.PENDING;
    } finally {
      running.cancel(true);
    }
  }

  private Result connect(Exchange then) throws IOException {
    try (var plain = new Socket(Proxy.NO_PROXY)) {
      try {
        plain.connect(target, stepMillis);
      } catch (IOException e) {
        return e instanceof SocketTimeoutException ? Result.DROPPED : Result.REFUSED;
      }
      plain.setSoTimeout(stepMillis);
      try (var socket =
          (SSLSocket)
              tls.getSocketFactory()
                  .createSocket(plain, target.getHostString(), target.getPort(), true)) {
        socket.startHandshake();
        then.run(socket);
        return Result.OPEN;
      }
    }
  }

  /** With TLS 1.3 the server ends its handshake later. A reset before that would be logged, too. */
  static void leave(SSLSocket socket) {
    try {
      socket.shutdownOutput();
      var _ = socket.getInputStream().read();
    } catch (IOException e) {
      // The handshake has already shown that the server is there.
    }
  }
}
