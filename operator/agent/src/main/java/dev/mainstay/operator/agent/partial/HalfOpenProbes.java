package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.backends.PendingConnects;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.agent.partial.Reach.Tally;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.HashMap;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * Counts how many TCP handshakes other kernels answer, however busy their programs are. It resets
 * each one instead of completing it, so no API server logs a failed connection. For one thread.
 */
final class HalfOpenProbes implements AutoCloseable {
  /** Less than the second after which the kernel would repeat a lost SYN. */
  private static final int PATIENCE_MILLIS = 500;

  private final PendingConnects connects = new PendingConnects();
  private final Map<IpAddress, Tally> tallies = new HashMap<>();
  private final Time time;
  private int open;

  HalfOpenProbes(Time time) throws IOException {
    this.time = time;
  }

  /** Counts nothing if this node has no socket or lacks the source address. */
  void start(IpAddress source, IpAddress to, int port) {
    try {
      SocketChannel channel = connects.open();
      channel.setOption(ExtendedSocketOptions.TCP_QUICKACK, false); // delays the last ACK
      channel.bind(source.socket(0));
      count(to, 0, 0, 1);
      open++;
      connects.connect(channel, to.socket(port), failure -> ended(channel, to, failure));
    } catch (IOException | UnsupportedAddressTypeException e) {
      // That says nothing about the other node.
    }
  }

  /** Waits for the handshakes that were started, and returns their results by address. */
  Map<IpAddress, Tally> await() throws IOException {
    long end = time.millis() + PATIENCE_MILLIS;
    long left = PATIENCE_MILLIS;
    // The last wait begins after the end, for answers that arrived while this process was delayed.
    while (open > 0 && left > 0) {
      left = end - time.millis();
      connects.await(Math.max(1, left));
    }
    Map<IpAddress, Tally> results = Map.copyOf(tallies);
    tallies.clear();
    open = 0;
    connects.reset();
    return results;
  }

  /** Without a route, or if a firewall has said "prohibited", the handshake stays lost. */
  private void ended(SocketChannel channel, IpAddress to, @Nullable IOException failure)
      throws IOException {
    open--;
    if (failure == null) {
      count(to, 1, 0, -1);
      channel.close();
    } else if (failure instanceof ConnectException) {
      count(to, 0, 1, -1);
    }
  }

  private void count(IpAddress to, int accepted, int refused, int lost) {
    Tally sum = tallies.getOrDefault(to, Tally.NONE);
    tallies.put(
        to, new Tally(sum.accepted() + accepted, sum.refused() + refused, sum.lost() + lost));
  }

  @Override
  public void close() throws IOException {
    connects.close();
  }
}
