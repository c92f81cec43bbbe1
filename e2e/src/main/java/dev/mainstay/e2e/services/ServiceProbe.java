package dev.mainstay.e2e.services;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.Waiting;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.function.Supplier;

/** A client of one port of a Service with {@link WebPods}. It is outside the cluster. */
public record ServiceProbe(String address, int port) {
  /** Shorter than one second, after which the kernel repeats a lost SYN. */
  private static final int TIMEOUT_MILLIS = 900;

  private static final Duration PAUSE = Duration.ofMillis(50);

  /** Describes a probe that measures outages: a new connection with a GET every 20 ms. */
  public OutageProbe.Builder outages() {
    return OutageProbe.to(address, port).withoutTls().path("/");
  }

  /** Whether anything accepts a TCP connection. */
  public boolean connects() {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Sends one GET. Returns the node of the pod that answered, or "" if none did. */
  public String get() {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
      String answer = new String(socket.getInputStream().readNBytes(512), US_ASCII);
      return answer.startsWith("HTTP/1.1 200")
          ? answer.substring(answer.lastIndexOf('\n') + 1)
          : "";
    } catch (IOException e) {
      return "";
    }
  }

  /** Sends one datagram. Returns the node of the pod that answered, or "" if none did. */
  public String datagram() {
    try (var socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(address, port));
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.send(new DatagramPacket(new byte[1], 1));
      var answer = new DatagramPacket(new byte[512], 512);
      socket.receive(answer);
      return new String(answer.getData(), 0, answer.getLength(), US_ASCII);
    } catch (IOException e) {
      return "";
    }
  }

  /** Repeats {@link #get} until a pod answers, and returns its node. */
  public String awaitAnswer() {
    return await("TCP", this::get);
  }

  /** Repeats {@link #datagram} until a pod answers, and returns its node. */
  public String awaitDatagram() {
    return await("UDP", this::datagram);
  }

  private String await(String protocol, Supplier<String> ask) {
    return Waiting.untilSeen(
        Family.hostPort(address, port) + " answers by " + protocol,
        Pools.LIMIT,
        PAUSE,
        ask,
        node -> !node.isEmpty());
  }
}
