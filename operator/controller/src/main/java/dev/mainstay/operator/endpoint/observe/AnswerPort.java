package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.http.AnswerLimit;
import dev.mainstay.operator.protocol.http.HttpConnection;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;

/** Asks {@code /whoami} on the answer port of one virtual IP. */
final class AnswerPort implements VipWatch.Line {
  /**
   * This is shorter than the kernel's first SYN retry, which comes after 1 s. So a lost SYN counts
   * as a failed attempt.
   */
  static final Duration TIMEOUT = Duration.ofMillis(500);

  /** With HTTP/1.0, HAProxy closes the connection after the answer. */
  private static final String REQUEST = "GET /whoami HTTP/1.0\r\n\r\n";

  /** Of a Node. The name is kept with each move, and written into the status. */
  private static final int LONGEST_NAME = 253;

  private final InetSocketAddress target;
  private final ExecutorService threads;
  private final LongSupplier nanos;
  private final Duration timeout;

  /** {@code threads}: one virtual thread per task. {@code timeout}: for an answer. */
  AnswerPort(
      InetSocketAddress target, ExecutorService threads, LongSupplier nanos, Duration timeout) {
    this.timeout = timeout;
    this.target = target;
    this.threads = threads;
    this.nanos = nanos;
  }

  /**
   * HAProxy does not notice this connection ({@code defer-accept}), because no request follows. The
   * kernel answers for it, as long as it listens.
   *
   * <p>The connection ends at once. If its reset came after that HAProxy has stopped, Linux would
   * consider the queue of the other one full for ever (docs/ports.md#kernel-settings).
   */
  @Override
  public boolean touch(Duration patience) {
    // A channel of one family needs fewer system calls than a Socket, and no cleaner.
    try (var channel =
        SocketChannel.open(isIpv6() ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET)) {
      // It ends with a reset, so neither side has to remember it.
      channel.setOption(StandardSocketOptions.SO_LINGER, 0);
      channel.socket().connect(target, Math.toIntExact(patience.toMillis()));
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  @Override
  public Future<VipWatch.Answer> ask() {
    return threads.submit(this::askAndWait);
  }

  @Override
  public VipWatch.Answer askAndWait() {
    long started = nanos.getAsLong();
    return new VipWatch.Answer(started, answerSince(started));
  }

  /**
   * Connecting a UDP socket sends nothing, but makes the kernel choose a route and a source. Only
   * IPv6 is checked: Linux keeps IPv4 addresses when a link goes down.
   */
  @Override
  public boolean lacksFamily() {
    if (!isIpv6()) {
      return false;
    }
    try (var socket = DatagramChannel.open(StandardProtocolFamily.INET6)) {
      InetAddress source =
          ((InetSocketAddress) socket.connect(target).getLocalAddress()).getAddress();
      return source.isLinkLocalAddress()
          || (source.isLoopbackAddress() && !source.equals(target.getAddress()));
    } catch (IOException | UnsupportedOperationException e) {
      return true;
    }
  }

  private boolean isIpv6() {
    return target.getAddress() instanceof Inet6Address;
  }

  private Optional<String> answerSince(long started) {
    long end = started + timeout.toNanos();
    try (var connection = new HttpConnection(target, null, nanos, end)) {
      HttpConnection.Answer answer = connection.ask(REQUEST, AnswerLimit.SMALL, end);
      return answer.status() == 200 ? firstWord(answer.body()) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // all failures count as no answer
    }
  }

  static Optional<String> firstWord(String body) {
    // A regular expression would need a quarter of the CPU of a question.
    String words = body.strip();
    int end = words.indexOf(' ');
    String holder = end < 0 ? words : words.substring(0, end);
    return holder.isEmpty() || holder.length() > LONGEST_NAME
        ? Optional.empty()
        : Optional.of(holder);
  }
}
