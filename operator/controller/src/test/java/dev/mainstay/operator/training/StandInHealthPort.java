package dev.mainstay.operator.training;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.mainstay.operator.etcd.client.TestTls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;

/** The health port of a scheduler or a controller manager, or another single page. */
public final class StandInHealthPort implements AutoCloseable {
  public volatile int status = 200;
  private final ServerSocket server;
  private final String path;

  public StandInHealthPort() throws IOException, GeneralSecurityException {
    this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "/healthz");
  }

  public StandInHealthPort(InetSocketAddress address, String path)
      throws IOException, GeneralSecurityException {
    this.path = path;
    server = TestTls.server().getServerSocketFactory().createServerSocket();
    server.bind(address);
    Thread.ofPlatform().daemon().name("health-port").start(this::serve);
  }

  public String port() {
    return String.valueOf(server.getLocalPort());
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.setSoTimeout(10_000);
        String request =
            new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII)).readLine();
        int code = ("GET " + path + " HTTP/1.1").equals(request) ? status : 403;
        client.getOutputStream().write(("HTTP/1.1 " + code + " \r\n\r\n").getBytes(US_ASCII));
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
