package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * A minimal HTTP/1.0 client that reads until the server closes the connection. The JDK's needs
 * several MiB of memory.
 *
 * @param millis a clock that never jumps
 * @param largest bytes of an answer
 * @param wholeMillis a server that sends a few bytes at a time delays the agent at most twice as
 *     long
 */
public record SimpleHttpClient(LongSupplier millis, int largest, int wholeMillis) {
  /**
   * An answer with its headers, and with one character for each byte.
   *
   * @param whole false if a limit has ended the reading
   */
  public record Answer(String text, boolean whole) {}

  /** {@code patience}: for the connection, and for each part of the answer. */
  public Answer get(InetSocketAddress server, String path, Duration patience) throws IOException {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      return send(socket, server, "GET " + path + " HTTP/1.0\r\n\r\n", patience);
    }
  }

  /** The same for any request, with a socket that is not connected yet. */
  public Answer send(Socket socket, InetSocketAddress server, String request, Duration patience)
      throws IOException {
    int each = Math.toIntExact(patience.toMillis());
    socket.setSoTimeout(each);
    socket.connect(server, each);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    long end = millis.getAsLong() + wholeMillis;
    InputStream in = socket.getInputStream();
    byte[] answer = new byte[1024];
    int length = 0;
    int got = 0;
    while (got >= 0 && length < largest && millis.getAsLong() < end + wholeMillis) {
      if (length == answer.length) {
        answer = Arrays.copyOf(answer, 2 * length);
      }
      if (millis.getAsLong() >= end) {
        // What has arrived is still read, because this process itself may have been delayed.
        socket.setSoTimeout(1);
      }
      got = in.read(answer, length, answer.length - length);
      length += Math.max(got, 0);
    }
    return new Answer(new String(answer, 0, length, StandardCharsets.ISO_8859_1), got < 0);
  }

  static boolean connects(IpAddress host, int port, int millis) {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(host.socket(port), millis);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
