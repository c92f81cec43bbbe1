package dev.mainstay.operator.runtime.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.testing.ImageJvm;
import dev.mainstay.operator.token.StatusToken;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the pages in a separate JVM with the heap size of the image, while hostile clients misuse
 * them.
 */
@Tag("daemons")
@Isolated("the clients use all CPUs")
class HostileClientsTest {
  private static final int EACH = 500;
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration ATTACK = Duration.ofSeconds(20);

  /** The default timeout of a livenessProbe. */
  private static final int FAILURE_THRESHOLD = 3;

  /** Less than the default limit of the server. */
  private static final byte[] LONG = "a".repeat(300_000).getBytes(StandardCharsets.US_ASCII);

  @Test
  @Timeout(180)
  void livenessProbeSucceedsDespiteHostileClients() throws Exception {
    // Given
    Process replica = ImageJvm.start(Pages.class);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        BufferedReader output = replica.inputReader()) {
      var pages =
          new InetSocketAddress(
              InetAddress.getLoopbackAddress(), Integer.parseInt(output.readLine()));

      // When
      for (int i = 0; i < EACH; i++) {
        threads.execute(() -> again(pages, HostileClientsTest::idle));
        threads.execute(() -> again(pages, HostileClientsTest::headersWithoutEnd));
        if (i % 5 == 0) {
          threads.execute(() -> again(pages, HostileClientsTest::askAndNeverRead));
        }
      }
      List<String> answers = new ArrayList<>();
      long end = System.nanoTime() + ATTACK.toNanos();
      while (System.nanoTime() < end) {
        answers.add(health(pages));
        Thread.sleep(500);
      }
      threads.shutdownNow();

      // Then
      assertThat(replica.isAlive()).isTrue();
      assertThat(failuresInARow(answers)).as("of %s", answers).isLessThan(FAILURE_THRESHOLD);
    } finally {
      replica.destroyForcibly();
    }
  }

  private static int failuresInARow(List<String> answers) {
    int most = 0;
    int now = 0;
    for (String answer : answers) {
      now = answer.equals("HTTP/1.1 200 OK") ? 0 : now + 1;
      most = Math.max(most, now);
    }
    return most;
  }

  /** The main method of the other process. */
  static final class Pages {
    public static void main(String[] arguments) throws Exception {
      byte[] everythingElse = new byte[30 << 20];
      var pages =
          new HttpPages(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                  new ObjectMapper(),
                  () -> StatusToken.NONE,
                  "mainstay-system")
              .check("/healthz", () -> everythingElse.length > 0)
              .text("/metrics", () -> "m".repeat(50_000));
      System.out.println(pages.port());
      Thread.sleep(Duration.ofMinutes(5));
    }
  }

  private interface Misuse {
    void of(Socket connection) throws IOException, InterruptedException;
  }

  /** Connects again whenever the server closes the connection. */
  private static void again(InetSocketAddress pages, Misuse misuse) {
    while (!Thread.currentThread().isInterrupted()) {
      try (Socket connection = new Socket()) {
        connection.setReceiveBufferSize(1024);
        connection.connect(pages, 5000);
        misuse.of(connection);
      } catch (IOException e) {
        // The server closed the connection or did not accept it.
      } catch (InterruptedException e) {
        return;
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private static void idle(Socket connection) throws IOException {
    var _ = connection.getInputStream().read();
  }

  private static void headersWithoutEnd(Socket connection)
      throws IOException, InterruptedException {
    OutputStream out = connection.getOutputStream();
    out.write("GET /status HTTP/1.1\r\nX: ".getBytes(StandardCharsets.US_ASCII));
    out.write(LONG);
    while (true) {
      Thread.sleep(500);
      out.write('a');
    }
  }

  private static void askAndNeverRead(Socket connection) throws IOException, InterruptedException {
    connection
        .getOutputStream()
        .write("GET /metrics HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    Thread.sleep(Duration.ofSeconds(30));
  }

  /** Returns the first line of the answer, which must arrive within the kubelet's timeout. */
  private static String health(InetSocketAddress pages) {
    try (Socket connection = new Socket()) {
      connection.connect(pages, 3000);
      connection.setSoTimeout(3000);
      connection
          .getOutputStream()
          .write("GET /healthz HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      return new String(connection.getInputStream().readNBytes(15), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
