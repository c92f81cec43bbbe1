package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * A minimal HTTP client, because the JDK's needs several MiB of memory.
 *
 * @param millis a clock that never jumps
 */
record SimpleHttpClient(LongSupplier millis) {
  /** A server that sends a few bytes at a time must not delay the agent for much longer. */
  private static final int WHOLE_ANSWER_MILLIS = 1000;

  private static final int LARGEST = 32 << 10;

  /** A complete answer, or empty text. */
  String ask(IpAddress host, int port, String path, Duration patience) {
    int each = Math.toIntExact(patience.toMillis());
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.setSoTimeout(each);
      socket.connect(host.socket(port), each);
      socket
          .getOutputStream()
          .write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
      return answer(socket);
    } catch (IOException e) {
      return "";
    }
  }

  private String answer(Socket socket) throws IOException {
    long end = millis.getAsLong() + WHOLE_ANSWER_MILLIS;
    InputStream in = socket.getInputStream();
    byte[] answer = new byte[1024];
    int length = 0;
    int got = 0;
    while (got >= 0 && length < LARGEST && millis.getAsLong() < end + WHOLE_ANSWER_MILLIS) {
      length += got;
      if (length == answer.length) {
        answer = Arrays.copyOf(answer, 2 * length);
      }
      if (millis.getAsLong() >= end) {
        // What has arrived is still read, because this process itself may have been delayed.
        socket.setSoTimeout(1);
      }
      got = in.read(answer, length, answer.length - length);
    }
    return new String(answer, 0, length, StandardCharsets.ISO_8859_1);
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
