package dev.mainstay.operator.protocol.http;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An HTTP/1.1 connection that stays open for further requests. For one thread at a time. */
public final class HttpConnection implements AutoCloseable {
  /** Status and length of the body. Our servers always send a length. */
  private static final Pattern HEAD =
      Pattern.compile("(?is)HTTP/1\\.1 (\\d{3}) .*?\r\ncontent-length: *(\\d{1,8})\r\n.*");

  private static final String END_OF_HEAD = "\r\n\r\n";
  private static final int LONGEST_HEAD = 8192;

  private final Socket socket = new Socket(Proxy.NO_PROXY);
  private final LongSupplier nanos;

  /**
   * Connects to a server.
   *
   * @param source own address of the connection; null leaves the choice to the kernel
   * @param nanos monotonic nanoseconds
   * @param end time on {@code nanos} until which the server must accept the connection
   */
  public HttpConnection(
      InetSocketAddress server, @Nullable IpAddress source, LongSupplier nanos, long end)
      throws IOException {
    this.nanos = nanos;
    try {
      if (source != null) {
        socket.bind(source.socket(0));
      }
      socket.connect(server, millisUntil(end));
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** An answer with its HTTP status. */
  public record Answer(int status, String body) {}

  /**
   * Sends a request without body, and reads the whole answer. After an IOException the connection
   * cannot be used any more.
   *
   * @param end time until which the answer must be complete
   */
  public Answer ask(String request, AnswerLimit limit, long end) throws IOException {
    socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
    return read((buffer, from) -> more(buffer, from, end), limit);
  }

  /** Where the bytes of an answer come from. */
  public interface Source {
    /** Adds at least one byte to the buffer, and returns their number. Throws at the end. */
    int more(byte[] buffer, int from) throws IOException;
  }

  /** Reads one answer. Throws IOException if it is damaged, incomplete or above the limit. */
  public static Answer read(Source source, AnswerLimit limit) throws IOException {
    byte[] read = new byte[4096];
    int length = 0;
    int body = 0; // where it begins; 0 until the head is complete
    int total = Integer.MAX_VALUE;
    int status = 0;
    while (length < total) {
      if (length == read.length) {
        read = Arrays.copyOf(read, Math.min(2 * length, total));
      }
      length += source.more(read, length);
      if (body == 0) {
        String text = new String(read, 0, length, StandardCharsets.ISO_8859_1);
        int endOfHead = text.indexOf(END_OF_HEAD);
        if (endOfHead >= 0) {
          body = endOfHead + END_OF_HEAD.length();
          Matcher head = HEAD.matcher(text.substring(0, body));
          if (!head.matches() || Integer.parseInt(head.group(2)) > limit.bytes()) {
            throw new IOException("the answer is not HTTP/1.1, has no length or is too long");
          }
          status = Integer.parseInt(head.group(1));
          total = body + Integer.parseInt(head.group(2));
        } else if (length > LONGEST_HEAD) {
          throw new IOException("the response header is too long");
        }
      }
    }
    limit.checkItems(read, body, total);
    return new Answer(status, new String(read, body, total - body, StandardCharsets.UTF_8));
  }

  private int more(byte[] read, int from, long end) throws IOException {
    // The time-out applies to a single read, and an answer may arrive byte by byte.
    socket.setSoTimeout(millisUntil(end));
    InputStream in = socket.getInputStream();
    int got = in.read(read, from, read.length - from);
    if (got < 0) {
      throw new IOException("the connection closed before the response");
    }
    return got;
  }

  private int millisUntil(long end) throws SocketTimeoutException {
    long left = (end - nanos.getAsLong()) / 1_000_000;
    if (left <= 0) {
      throw new SocketTimeoutException("no complete answer in time");
    }
    return Math.toIntExact(left);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // It is closed all the same.
    }
  }
}
