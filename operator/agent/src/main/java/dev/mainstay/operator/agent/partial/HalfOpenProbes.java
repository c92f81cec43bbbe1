package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.agent.partial.Reach.Tally;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.HashMap;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;

/**
 * Counts how many TCP handshakes other kernels answer, however busy their programs are. It resets
 * each one instead of completing it, so no API server logs a failed connection. For one thread.
 */
final class HalfOpenProbes implements AutoCloseable {
  /** Less than the second after which the kernel would repeat a lost SYN. */
  private static final int PATIENCE_MILLIS = 500;

  private final Selector selector = Selector.open();
  private final Map<IpAddress, Tally> tallies = new HashMap<>();
  private final Time time;
  private int open;

  HalfOpenProbes(Time time) throws IOException {
    this.time = time;
  }

  /** Counts nothing if this node has no socket or lacks the source address. */
  void start(IpAddress source, IpAddress to, int port) {
    try {
      SocketChannel channel = SocketChannel.open();
      channel.configureBlocking(false).register(selector, 0, to);
      channel.setOption(StandardSocketOptions.SO_LINGER, 0);
      channel.setOption(ExtendedSocketOptions.TCP_QUICKACK, false); // delays the last ACK
      channel.bind(source.socket(0));
      count(to, 0, 0, 1);
      open++;
      advance(channel.register(selector, SelectionKey.OP_CONNECT, to), port);
    } catch (IOException | UnsupportedAddressTypeException e) {
      // That says nothing about the other node.
    }
  }

  /** Waits for the handshakes that were started, and returns their results by address. */
  Map<IpAddress, Tally> await() throws IOException {
    long end = time.millis() + PATIENCE_MILLIS;
    for (long left = PATIENCE_MILLIS; open > 0 && left > 0; left = end - time.millis()) {
      selector.select(key -> advance(key, 0), left);
    }
    selector.selectNow(key -> advance(key, 0)); // if this process was delayed
    Map<IpAddress, Tally> results = Map.copyOf(tallies);
    closeSockets();
    return results;
  }

  /** {@code port}: only for a handshake that has not begun. */
  private void advance(SelectionKey key, int port) {
    var channel = (SocketChannel) key.channel();
    var to = (IpAddress) key.attachment();
    try {
      if (!(channel.isConnectionPending()
          ? channel.finishConnect()
          : channel.connect(to.socket(port)))) {
        return;
      }
      count(to, 1, 0, -1);
      channel.close();
    } catch (ConnectException e) {
      count(to, 0, 1, -1);
    } catch (IOException e) {
      // No route, or a firewall has said "prohibited": it stays lost, and the JDK has closed it.
    }
    open--;
  }

  private void count(IpAddress to, int accepted, int refused, int lost) {
    Tally sum = tallies.getOrDefault(to, Tally.NONE);
    tallies.put(
        to, new Tally(sum.accepted() + accepted, sum.refused() + refused, sum.lost() + lost));
  }

  private void closeSockets() throws IOException {
    tallies.clear();
    open = 0;
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.selectNow(); // only now does the JDK close them
  }

  @Override
  public void close() throws IOException {
    try (selector) {
      closeSockets();
    }
  }
}
