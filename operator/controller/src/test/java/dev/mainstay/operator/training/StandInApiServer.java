package dev.mainstay.operator.training;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.zjsonpatch.JsonPatch;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLContext;

/**
 * Simulates the parts of an API server that the operator uses: lists, watches over WebSocket,
 * server-side apply, patches and status updates, over TLS on 127.0.0.1. It refuses writes to an old
 * version, and requests that a test tells it to refuse. It checks no schema and no credentials.
 */
final class StandInApiServer implements AutoCloseable {
  private static final String FAILURE =
      "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"message\":\"%s\",\"reason\":\"%s\",\"code\":%s}";

  private final ObjectStore objects;
  private final List<Refusal> refusals = new CopyOnWriteArrayList<>();
  private final ServerSocket server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  StandInApiServer(ObjectStore objects, SSLContext tls) throws IOException {
    this.objects = objects;
    server =
        tls.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    threads.execute(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  /** From now on the server refuses the requests that this refusal matches. */
  void refuse(Refusal refusal) {
    refusals.add(refusal);
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket connection = server.accept();
        threads.execute(() -> serve(connection));
      } catch (IOException | RejectedExecutionException e) {
        // the server was closed, or the connection failed during the handshake
      }
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      var in = new BufferedInputStream(connection.getInputStream());
      OutputStream out = connection.getOutputStream();
      for (var request = ApiRequest.read(in); request.isPresent(); request = ApiRequest.read(in)) {
        if (request.get().watch()) {
          watch(request.get(), out);
          return;
        }
        answer(request.get(), out);
      }
    } catch (IOException | GeneralSecurityException e) {
      // the client closed the connection, as it does when it ends
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void answer(ApiRequest request, OutputStream out) throws IOException {
    Optional<Refusal> refusal = refusals.stream().filter(r -> r.takes(request)).findFirst();
    if (refusal.isPresent()) {
      int status = refusal.get().status();
      send(out, status + " Refused", FAILURE.formatted(Refusal.MESSAGE, "Refused", status));
      return;
    }
    Optional<String> body;
    synchronized (objects) { // no other write may happen between the version check and the change
      if (conflicts(request)) {
        send(out, "409 Conflict", FAILURE.formatted("another version", "Conflict", 409));
        return;
      }
      body = answer(request);
    }
    if (body.isPresent()) {
      send(out, "200 OK", body.get());
    } else {
      send(out, "404 Not Found", FAILURE.formatted("no such object", "NotFound", 404));
    }
  }

  /**
   * Whether the request creates an object that exists already, or changes an old version or UID.
   */
  private boolean conflicts(ApiRequest request) throws IOException {
    if (request.method().equals("GET")) {
      return false;
    }
    JsonNode metadata = request.json().path("metadata");
    String uid = request.json().at("/preconditions/uid").asText();
    String version = metadata.path("resourceVersion").asText();
    return objects
        .get(request.collection(), request.name().orElse(metadata.path("name").asText()))
        .filter(
            old ->
                request.method().equals("POST")
                    || (!uid.isEmpty() && !uid.equals(old.at("/metadata/uid").asText()))
                    || (!version.isEmpty()
                        && !version.equals(old.at("/metadata/resourceVersion").asText())))
        .isPresent();
  }

  /** The body of a 200, or empty for 404. */
  private Optional<String> answer(ApiRequest request) throws IOException {
    if (request.path().equals("/readyz")) {
      return Optional.of("ok");
    }
    if (request.method().equals("GET") && request.name().isEmpty()) {
      return Optional.of(list(request));
    }
    return object(request).map(ObjectNode::toString);
  }

  private Optional<ObjectNode> object(ApiRequest request) throws IOException {
    String collection = request.collection();
    if (request.method().equals("GET")) {
      return objects.get(collection, request.name().orElseThrow());
    }
    if (request.method().equals("DELETE")) {
      return objects.delete(collection, request.name().orElseThrow());
    }
    JsonNode body = request.json();
    if (request.query().containsKey("dryRun")) {
      return Optional.of((ObjectNode) body);
    }
    if (request.subresource().isPresent()) {
      return objects.status(collection, request.name().orElseThrow(), body.get("status"));
    }
    String type = request.headers().getOrDefault("content-type", "");
    if (request.method().equals("PATCH") && !type.startsWith("application/apply-patch")) {
      Optional<ObjectNode> old = objects.get(collection, request.name().orElseThrow());
      if (old.isEmpty()) {
        return old;
      }
      body =
          type.startsWith("application/json-patch")
              ? JsonPatch.apply(body, old.get().deepCopy())
              : ObjectStore.merged(old.get(), body);
    }
    return Optional.of(objects.put(collection, (ObjectNode) body));
  }

  private String list(ApiRequest request) {
    ObjectNode list = ObjectStore.JSON.createObjectNode();
    list.put("apiVersion", "v1").put("kind", "List");
    list.withObject("/metadata").put("resourceVersion", String.valueOf(objects.version()));
    var items = list.putArray("items");
    objects.selected(request).forEach(items::add);
    return list.toString();
  }

  /**
   * Sends events until the client closes the connection. Includes all changes since the client's
   * list.
   */
  private void watch(ApiRequest request, OutputStream out)
      throws IOException, InterruptedException, GeneralSecurityException {
    BlockingQueue<JsonNode> events = new LinkedBlockingQueue<>();
    Runnable stop =
        objects.watch(
            (changed, event) -> {
              if (request.covers(changed) && request.selects(event.get("object"))) {
                events.add(event);
              }
            });
    try {
      long since = Long.parseLong(request.query().getOrDefault("resourceVersion", "0"));
      for (ObjectNode object : objects.selected(request)) {
        if (object.at("/metadata/resourceVersion").asLong() > since) {
          events.add(
              ObjectStore.JSON.createObjectNode().put("type", "MODIFIED").set("object", object));
        }
      }
      String key = request.headers().get("sec-websocket-key");
      out.write(
          """
          HTTP/1.1 101 Switching Protocols\r
          Connection: Upgrade\r
          Upgrade: websocket\r
          Sec-WebSocket-Accept: %s\r
          \r
          """
              .formatted(accepted(key))
              .getBytes(StandardCharsets.US_ASCII));
      out.flush();
      while (true) {
        out.write(frame(events.take().toString()));
        out.flush();
      }
    } finally {
      stop.run();
    }
  }

  /** RFC 6455, section 4.2.2. */
  private static String accepted(String key) throws GeneralSecurityException {
    byte[] text =
        (key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(StandardCharsets.US_ASCII);
    return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1").digest(text));
  }

  /** RFC 6455, section 5.2: a whole text message, unmasked, its length in the shortest form. */
  private static byte[] frame(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    var frame = new ByteArrayOutputStream();
    frame.write(0x81);
    if (bytes.length < 126) {
      frame.write(bytes.length);
    } else if (bytes.length < 1 << 16) {
      frame.write(126);
      frame.writeBytes(ByteBuffer.allocate(Short.BYTES).putShort((short) bytes.length).array());
    } else {
      frame.write(127);
      frame.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(bytes.length).array());
    }
    frame.writeBytes(bytes);
    return frame.toByteArray();
  }

  private static void send(OutputStream out, String status, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    String head =
        "HTTP/1.1 %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n"
            .formatted(status, bytes.length);
    out.write(head.getBytes(StandardCharsets.US_ASCII));
    out.write(bytes);
    out.flush();
  }
}
