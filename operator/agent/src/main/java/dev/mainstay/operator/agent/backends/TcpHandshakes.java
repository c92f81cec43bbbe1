package dev.mainstay.operator.agent.backends;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;

/** Handshakes over real sockets. For one thread. */
final class TcpHandshakes implements Handshakes {
  private final PendingConnects connects = new PendingConnects();
  private Result result = Result.SILENT;

  TcpHandshakes() throws IOException {}

  @Override
  public void start(InetSocketAddress to) throws IOException {
    try {
      connects.connect(connects.open(), to, this::ended);
    } catch (UnsupportedAddressTypeException e) {
      throw new IOException("this node has no IPv6", e);
    }
  }

  @Override
  public Result await(long millis) throws IOException {
    if (result == Result.SILENT) {
      connects.await(millis);
    }
    return result;
  }

  private void ended(@Nullable IOException failure) throws IOException {
    if (failure == null) {
      result = Result.ACCEPTED;
    } else if (failure instanceof ConnectException) {
      result = result == Result.SILENT ? Result.REFUSED : result;
    } else if (!(failure instanceof NoRouteToHostException)) { // ARP or a router got no answer
      throw failure;
    }
  }

  @Override
  public void close() throws IOException {
    connects.close();
  }
}
