package dev.mainstay.operator.agent.wakeup;

import static dev.mainstay.operator.testing.Addresses.ip;

import dev.mainstay.operator.agent.kernel.Tcp;
import dev.mainstay.operator.agent.kernel.TcpSegment;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** A kernel with a list of connections, which notes every segment. */
final class FakeTcp implements Tcp {
  record Sent(long millis, TcpSegment segment, String from, String to) {
    @Override
    public String toString() {
      return "%d %s %s > %s".formatted(millis, segment, from, to);
    }
  }

  final List<Connection> connections = new ArrayList<>();
  final List<Sent> sent = new ArrayList<>();
  boolean broken;
  int reads;
  private final LongSupplier millis;

  FakeTcp(LongSupplier millis) {
    this.millis = millis;
  }

  void connect(String local, String remote) {
    connections.add(new Connection(end(local), end(remote)));
  }

  static InetSocketAddress end(String text) {
    String[] parts = text.split(":", -1);
    return ip(parts[0]).socket(Integer.parseInt(parts[1]));
  }

  @Override
  public void established(List<Integer> ports, Predicate<Connection> more) throws IOException {
    reads++;
    if (broken) {
      throw new IOException("sock_diag: the kernel does not support it");
    }
    var _ = connections.stream().filter(c -> ports.contains(c.local().getPort())).allMatch(more);
  }

  @Override
  public Sender sender(IpAddress source) {
    return new Sender() {
      @Override
      public void send(TcpSegment segment, int port, InetSocketAddress to) throws IOException {
        if (broken) {
          throw new IOException("sendto: not permitted");
        }
        sent.add(
            new Sent(
                millis.getAsLong(),
                segment,
                source.withPort(port),
                to.getAddress().getHostAddress() + ":" + to.getPort()));
      }

      @Override
      public void close() {}
    };
  }
}
