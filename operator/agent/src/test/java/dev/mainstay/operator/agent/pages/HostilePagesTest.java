package dev.mainstay.operator.agent.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.http.PageServer;
import dev.mainstay.operator.protocol.http.Pages;
import dev.mainstay.operator.testing.ImageJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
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

/** Runs the pages in a separate JVM with the agent's small heap, while one host misuses them. */
@Tag("daemons")
class HostilePagesTest {
  private static final Duration ATTACK = Duration.ofSeconds(15);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** After three failures in a row the kubelet restarts the agent, and the operator notices. */
  private static final int FAILURES = 3;

  @Test
  @Timeout(180)
  void otherHostsAreServedDespiteHostileClients() throws Exception {
    // Given
    Process agent = ImageJvm.agent(Pages.class);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        BufferedReader output = agent.inputReader()) {
      int port = Integer.parseInt(output.readLine());

      // When
      attack(threads, 500, port, 0);
      attack(threads, 500, port, 30);
      attack(threads, 60, port, 350_000);
      attack(threads, 5, port, 1_000_000);
      List<String> answers = new ArrayList<>();
      long end = System.nanoTime() + ATTACK.toNanos();
      while (System.nanoTime() < end) {
        answers.add(status(port));
        Thread.sleep(500);
      }
      threads.shutdownNow();

      // Then
      assertThat(agent.isAlive()).isTrue();
      assertThat(failuresInARow(answers)).as("of %s", answers).isLessThan(FAILURES);
    } finally {
      agent.destroyForcibly();
    }
  }

  private static int failuresInARow(List<String> answers) {
    int most = 0;
    int now = 0;
    for (String answer : answers) {
      now = answer.startsWith("HTTP/1.1 200 OK") ? 0 : now + 1;
      most = Math.max(most, now);
    }
    return most;
  }

  /** The main method of the other process. */
  static final class Pages {
    public static void main(String[] arguments) throws Exception {
      byte[] everythingElse = new byte[6 << 20];
      PageServer server =
          LocalPages.server("s".repeat(3000), () -> "m".repeat(everythingElse.length / 100));
      System.out.println(server.port());
      server.run();
    }
  }

  /** Opens connections that send a head of this length without its end, again and again. */
  private static void attack(ExecutorService threads, int connections, int port, int length) {
    byte[] head =
        ("GET /status HTTP/1.1\r\nX: " + "a".repeat(length)).getBytes(StandardCharsets.US_ASCII);
    for (int i = 0; i < connections; i++) {
      threads.execute(
          () -> {
            while (!Thread.currentThread().isInterrupted()) {
              try (Socket client = connect("127.0.0.1", port)) {
                OutputStream out = client.getOutputStream();
                if (length > 0) {
                  out.write(head);
                }
                var _ = client.getInputStream().read();
              } catch (IOException e) {
                // The server closed the connection or did not accept it.
              }
              LockSupport.parkNanos(PAUSE.toNanos());
            }
          });
    }
  }

  private static Socket connect(String from, int port) throws IOException {
    Socket socket = LocalPages.connect(from, port, 3000);
    socket.setSoTimeout(3000);
    return socket;
  }

  private static String status(int port) {
    try {
      return LocalPages.send(connect("127.0.0.2", port), "GET /status HTTP/1.0\r\n\r\n");
    } catch (IOException e) {
      return e.toString();
    }
  }
}
