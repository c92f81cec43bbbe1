package dev.mainstay.operator.agent.backends;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;

/** Handshakes over real sockets. For one thread. */
final class TcpHandshakes implements Handshakes {
  private final Selector selector = Selector.open();
  private Result result = Result.SILENT;

  TcpHandshakes() throws IOException {}

  @Override
  public void start(InetSocketAddress to) throws IOException {
    SocketChannel channel = SocketChannel.open();
    try {
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.SO_LINGER, 0); // leaves no TIME_WAIT behind
      channel.register(selector, SelectionKey.OP_CONNECT);
      if (channel.connect(to)) {
        result = Result.ACCEPTED;
      }
    } catch (IOException e) {
      channel.close();
      failed(e);
    } catch (UnsupportedAddressTypeException e) {
      throw new IOException("this node has no IPv6", e);
    }
  }

  @Override
  public Result await(long millis) throws IOException {
    if (result == Result.SILENT) {
      selector.select(millis);
      // If this process was delayed, answers may have arrived since.
      selector.selectNow();
      for (SelectionKey key : selector.selectedKeys()) {
        finish((SocketChannel) key.channel());
      }
      selector.selectedKeys().clear();
    }
    return result;
  }

  private void finish(SocketChannel channel) throws IOException {
    try {
      if (channel.finishConnect()) {
        result = Result.ACCEPTED;
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  private void failed(IOException e) throws IOException {
    if (e instanceof ConnectException) {
      result = result == Result.SILENT ? Result.REFUSED : result;
    } else if (!(e instanceof NoRouteToHostException)) { // ARP or a router got no answer
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    try (selector) {
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
    }
  }
}
