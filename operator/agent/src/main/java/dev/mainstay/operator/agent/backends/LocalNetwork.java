package dev.mainstay.operator.agent.backends;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;

/** The network of the node on which this process runs. */
public final class LocalNetwork implements Network {
  @Override
  public Handshakes.Result handshake(InetSocketAddress to, int timeoutMillis) throws IOException {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.setSoLinger(true, 0); // a reset wakes no program, and leaves no TIME_WAIT behind
      socket.connect(to, timeoutMillis);
      return Handshakes.Result.ACCEPTED;
    } catch (ConnectException e) {
      return Handshakes.Result.REFUSED;
    } catch (SocketTimeoutException | NoRouteToHostException e) {
      return Handshakes.Result.SILENT;
    }
  }

  @Override
  public Handshakes handshakes() throws IOException {
    return new TcpHandshakes();
  }
}
