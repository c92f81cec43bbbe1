package dev.mainstay.operator.protocol.http;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * A small HTTP server for a port that everybody on the network may connect to.
 *
 * <p>The server of the JDK has no limit for each client. A single client could take all
 * connections, and the operator would consider a node silent, or the kubelet restart a replica. It
 * also needs more memory for each connection than the agent has.
 */
public final class PageServer implements AutoCloseable {
  private static final int BACKLOG = 1024;
  private static final int LONGEST_HEAD = 8192;
  private static final int REQUEST_MILLIS = 2000;
  private static final int IDLE_MILLIS = 10_000;
  private static final int ANSWER_MILLIS = 10_000;
  private static final int TICK_MILLIS = 500;

  /** The heap has room for this many connections whose requests are read. */
  private static final int SERVED = 200;

  /** If more are served than this, each source address may have only a few. */
  private static final int CROWDED = 64;

  /**
   * So many connections get a thread of the kernel: those of the operator's replicas, the kubelet
   * and Prometheus. They stay open, and a virtual thread needs several wake-ups for each request.
   */
  private static final int FREQUENT = 8;

  private static final InetAddress KUBELET = InetAddress.ofLiteral("127.0.0.1");

  private final ServerSocket server;
  private final Pages pages;
  private final LongSupplier millis;
  private final int reserve;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

  /** One client. The server closes the connection when {@code end} has come. */
  private static final class Connection {
    private final Socket socket;
    private volatile long end;

    /** Whether somebody reads its requests. */
    private boolean served;

    Connection(Socket socket, long end) {
      this.socket = socket;
      this.end = end;
    }

    void close() {
      try {
        socket.close();
      } catch (IOException e) {
        // It is closed all the same.
      }
    }
  }

  /** Binds the port at once, and throws IOException if it is taken. */
  public PageServer(InetSocketAddress at, Pages pages, LongSupplier millis) throws IOException {
    this(at, pages, millis, PortLimits.FOR_EACH_SOURCE);
  }

  /** {@code reserve}: connections that 127.0.0.1 may have, however many the others have. */
  public PageServer(InetSocketAddress at, Pages pages, LongSupplier millis, int reserve)
      throws IOException {
    this.reserve = reserve;
    this.pages = pages;
    this.millis = millis;
    // One socket for both families. If the kernel has no IPv6, the JDK opens one for IPv4.
    this.server = ServerSocketChannel.open().socket();
    server.setReuseAddress(true);
    server.bind(at, BACKLOG);
  }

  public int port() {
    return server.getLocalPort();
  }

  /** Accepts clients until the server is closed. */
  public void run() {
    long tick = millis.getAsLong();
    while (!server.isClosed()) {
      try {
        server.setSoTimeout(untilNextEnd());
        accept(server.accept());
      } catch (SocketTimeoutException e) {
        // Time to look at the connections.
      } catch (IOException e) {
        pause(); // too many open files, for example
      }
      long now = millis.getAsLong();
      if (now - tick >= TICK_MILLIS) {
        tick = now;
        connections.stream().filter(c -> now >= c.end).forEach(this::end);
      }
    }
  }

  /**
   * Milliseconds for which no connection has to be ended. A request that begins meanwhile has at
   * least as long. With many connections, looking at all of them would cost more than waking up.
   */
  private int untilNextEnd() {
    if (connections.size() > FREQUENT) {
      return TICK_MILLIS;
    }
    long now = millis.getAsLong();
    long left = REQUEST_MILLIS;
    for (Connection connection : connections) {
      left = Math.min(left, connection.end - now);
    }
    return (int) Math.max(TICK_MILLIS, left);
  }

  private void end(Connection connection) {
    connection.close();
    connections.remove(connection);
  }

  private static void pause() {
    try {
      Thread.sleep(TICK_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Serves the client, unless its address has too many connections. Then the connection stays open
   * without being read until its time is over. That costs nearly nothing, and a client whose
   * connection is closed at once would come back at once.
   */
  private void accept(Socket socket) {
    var connection = new Connection(socket, millis.getAsLong() + REQUEST_MILLIS);
    List<Connection> served = connections.stream().filter(c -> c.served).toList();
    connection.served = mayAsk(socket.getInetAddress(), served);
    if (!connection.served && connections.size() >= PortLimits.CONNECTIONS) {
      connection.close();
      return;
    }
    connections.add(connection);
    if (connection.served) {
      Thread.Builder thread =
          served.size() < FREQUENT ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
      thread.start(() -> serveUntilClosed(connection));
    }
  }

  /**
   * The kubelet always gets its answer, whatever others do. It asks from 127.0.0.1, and would
   * restart the container without one.
   */
  private boolean mayAsk(InetAddress source, List<Connection> served) {
    long own = served.stream().filter(c -> source.equals(c.socket.getInetAddress())).count();
    return served.size() < CROWDED
        || (source.equals(KUBELET)
            ? own < reserve
            : own < PortLimits.FOR_EACH_SOURCE && served.size() < SERVED);
  }

  private void serveUntilClosed(Connection connection) {
    try {
      serve(connection);
    } catch (IOException e) {
      // The client has gone, or its time was over.
    } finally {
      end(connection);
    }
  }

  private void serve(Connection connection) throws IOException {
    Socket socket = connection.socket;
    IpAddress client = IpAddress.of(socket.getInetAddress().getAddress());
    boolean last = false;
    while (!last) {
      Optional<Request> request = Request.parse(head(connection));
      if (request.isEmpty()) {
        return;
      }
      connection.end = millis.getAsLong() + ANSWER_MILLIS;
      last = request.get().last();
      Page page = pages.answer(request.get(), client);
      socket.getOutputStream().write(page.bytes(last, request.get().method().equals("HEAD")));
      connection.end = millis.getAsLong() + IDLE_MILLIS;
    }
  }

  /** Reads until the empty line. Returns empty text if the client sends none. */
  private String head(Connection connection) throws IOException {
    InputStream in = connection.socket.getInputStream();
    byte[] buffer = new byte[256];
    int length = 0;
    while (length < LONGEST_HEAD) {
      int got = in.read(buffer, length, buffer.length - length);
      if (got < 0) {
        return "";
      }
      if (length == 0) {
        connection.end = Math.min(connection.end, millis.getAsLong() + REQUEST_MILLIS);
      }
      length += got;
      String text = new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
      int end = text.indexOf("\r\n\r\n");
      if (end >= 0) {
        return text.substring(0, end);
      }
      if (length == buffer.length) {
        buffer = Arrays.copyOf(buffer, 2 * length);
      }
    }
    return "";
  }

  @Override
  public void close() throws IOException {
    server.close();
    connections.forEach(Connection::close);
  }
}
