package dev.mainstay.operator.training;

import dev.mainstay.operator.etcd.client.TestTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.security.GeneralSecurityException;

/** The port that clients use on the virtual IP. It completes TLS handshakes, and nothing more. */
final class StandInClientPort implements AutoCloseable {
  private final ServerSocket server;

  StandInClientPort(String address, int port) throws IOException, GeneralSecurityException {
    server = TestTls.server().getServerSocketFactory().createServerSocket();
    // All stand-in clusters on one machine have this address and port.
    server.setOption(StandardSocketOptions.SO_REUSEPORT, true);
    server.bind(new InetSocketAddress(address, port));
    Thread.ofPlatform().daemon().name("client-port").start(this::serve);
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.setSoTimeout(2000);
        var _ = client.getInputStream().read();
      } catch (IOException e) {
        // The client has left, or the server was closed.
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
