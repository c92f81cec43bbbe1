package dev.mainstay.operator.agent.backends;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** Sockets that connect side by side, and are reset when they are closed. For one thread. */
public final class PendingConnects implements AutoCloseable {
  private final Selector selector = Selector.open();

  /** Learns the end of one handshake. After a failure, the JDK has closed the socket. */
  public interface Listener {
    void ended(@Nullable IOException failure) throws IOException;
  }

  public PendingConnects() throws IOException {}

  /** A socket for {@link #connect}, which {@link #reset} closes. */
  public SocketChannel open() throws IOException {
    SocketChannel channel = SocketChannel.open();
    channel.configureBlocking(false).register(selector, 0);
    return channel.setOption(StandardSocketOptions.SO_LINGER, 0); // leaves no TIME_WAIT behind
  }

  public void connect(SocketChannel channel, InetSocketAddress to, Listener listener)
      throws IOException {
    advance(channel.register(selector, SelectionKey.OP_CONNECT, listener), to);
  }

  /** Waits until any handshake has ended, but at most this long. */
  public void await(long millis) throws IOException {
    selector.select(millis);
    selector.selectNow(); // If this process was delayed, answers may have arrived since.
    for (SelectionKey key : selector.selectedKeys()) {
      advance(key, null);
    }
    selector.selectedKeys().clear();
  }

  private static void advance(SelectionKey key, @Nullable InetSocketAddress to) throws IOException {
    var channel = (SocketChannel) key.channel();
    IOException failure = null;
    try {
      if (!(to == null ? channel.finishConnect() : channel.connect(to))) {
        return;
      }
    } catch (IOException e) {
      failure = e;
    }
    ((Listener) key.attachment()).ended(failure);
  }

  public void reset() throws IOException {
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.selectNow(); // only now does the JDK close them
  }

  @Override
  public void close() throws IOException {
    try (selector) {
      reset();
    }
  }
}
