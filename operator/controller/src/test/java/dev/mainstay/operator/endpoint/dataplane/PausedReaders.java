package dev.mainstay.operator.endpoint.dataplane;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Both ends of transfers whose reader pauses. It runs in the image, as a single class file. */
final class PausedReaders {
  static final int SERVER_PORT = 7443;

  /** Longer than every timer that looks for a dead peer. */
  private static final Duration PAUSE = Duration.ofSeconds(45);

  private static final int KIB = 1024;

  private PausedReaders() {}

  /** Each argument is a transfer: {@code PORT:upload:KIB} or {@code PORT:download:KIB}. */
  public static void main(String[] transfers)
      throws IOException, InterruptedException, ExecutionException {
    try (var listener = new ServerSocket(SERVER_PORT);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Map<String, Future<String>> results = new LinkedHashMap<>();
      for (String transfer : transfers) {
        String[] words = transfer.split(":", -1);
        boolean upload = words[1].equals("upload");
        int kib = Integer.parseInt(words[2]);
        var client = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(words[0]));
        Socket server = listener.accept();
        var _ = threads.submit(() -> write(upload ? client : server, kib));
        results.put(transfer, threads.submit(() -> read(upload ? server : client, kib)));
      }
      for (var result : results.entrySet()) {
        System.out.println(result.getKey() + " " + result.getValue().get());
      }
    }
  }

  private static void write(Socket socket, int kib) {
    try (socket) {
      byte[] block = new byte[KIB];
      for (int i = 0; i < kib; i++) {
        socket.getOutputStream().write(block);
      }
    } catch (IOException e) {
      System.out.println("a writer was cut: " + e);
    }
  }

  private static String read(Socket socket, int kib) throws InterruptedException {
    try (socket) {
      Thread.sleep(PAUSE);
      socket.setSoTimeout(60_000);
      socket.getInputStream().skipNBytes((long) kib * KIB);
      return socket.getInputStream().read() < 0 ? "complete" : "too long";
    } catch (IOException e) {
      return e.toString();
    }
  }
}
