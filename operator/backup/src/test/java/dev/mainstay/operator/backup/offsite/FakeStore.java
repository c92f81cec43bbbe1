package dev.mainstay.operator.backup.offsite;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mainstay.operator.backup.Digests;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/** An S3 store in memory for the bucket "backups", in which a test replaces single answers. */
final class FakeStore implements AutoCloseable {
  /** By key. */
  final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();

  /** Such as "PUT /backups/main/x?partNumber=1". */
  final List<String> requests = new CopyOnWriteArrayList<>();

  private final List<Fault> faults = new CopyOnWriteArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;

  interface Answer {
    void send(HttpExchange exchange) throws IOException, InterruptedException;
  }

  private record Fault(String pattern, Answer answer) {}

  FakeStore() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  String endpoint() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Replaces the answer to every request that begins with the regular expression. */
  void on(String pattern, Answer answer) {
    faults.add(new Fault(pattern + ".*", answer));
  }

  Answer hang() {
    return _ -> closed.await();
  }

  /** The text of the error repeats the keys, which no message may pass on. */
  static Answer error(int status, String code) {
    var text = NodeFixture.ACCESS_KEY + " " + NodeFixture.SECRET_KEY;
    return xml(status, "<Error><Code>" + code + "</Code><Message>" + text + "</Message></Error>");
  }

  static Answer xml(int status, String text) {
    return exchange -> send(exchange, status, text.getBytes(UTF_8));
  }

  static Answer endless(int status) {
    return exchange -> {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write("<ListBucketResult>".getBytes(UTF_8));
      var more = "<Contents><Key>x</Key></Contents>".repeat(1000).getBytes(UTF_8);
      while (!Thread.currentThread().isInterrupted()) {
        exchange.getResponseBody().write(more);
      }
    };
  }

  static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  byte[] object(HttpExchange exchange) {
    return objects.get(key(exchange));
  }

  void answerNormally(HttpExchange exchange) throws IOException, InterruptedException {
    var query = exchange.getRequestURI().getQuery();
    switch (exchange.getRequestMethod()) {
      case "PUT" -> {
        var body = exchange.getRequestBody().readAllBytes();
        var md5 = exchange.getRequestHeaders().getFirst("Content-MD5");
        if (query == null) {
          objects.put(key(exchange), body);
        }
        send(exchange, Digests.contentMd5(body, body.length).equals(md5) ? 200 : 400, new byte[0]);
      }
      case "DELETE" -> {
        objects.remove(key(exchange));
        send(exchange, 204, new byte[0]);
      }
      case "POST" -> xml(200, "<Result><UploadId>7</UploadId></Result>").send(exchange);
      default -> send(exchange, 200, query == null ? object(exchange) : listing());
    }
  }

  @Override
  public void close() {
    closed.countDown();
    server.stop(0);
    threads.shutdownNow();
  }

  private void handle(HttpExchange exchange) throws IOException {
    var request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    requests.add(request);
    try (exchange) {
      faults.stream()
          .filter(fault -> request.matches(fault.pattern()))
          .map(Fault::answer)
          .findFirst()
          .orElse(this::answerNormally)
          .send(exchange);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private byte[] listing() {
    return objects.keySet().stream()
        .map(key -> "<Contents><Key>" + key + "</Key></Contents>")
        .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
        .getBytes(UTF_8);
  }

  private static String key(HttpExchange exchange) {
    return exchange.getRequestURI().getPath().substring("/backups/".length());
  }
}
