package dev.mainstay.operator.protocol.net;

import java.util.stream.IntStream;

/**
 * The ten ports of one endpoint on every node. No other class computes a port; {@code
 * docs/ports.md} says who connects to each one.
 *
 * <p>One script knows only {@link #firstPort}, as {@code MAINSTAY_SLOT_BASE}, and repeats numbers
 * of this class: {@code keepalived-entrypoint.sh} computes the number of the slot from 9440 and 10.
 *
 * @param number 0 to 7; -1 for an endpoint that has no slot because all were in use
 */
public record PortSlot(int number) {
  public static final int COUNT = 8;

  /** First port of slot 0. */
  public static final int LOWEST_PORT = 9440;

  private static final int SIZE = 10;

  /** Number of networks on which kube-vip can have virtual IPs of one endpoint. */
  public static final int NETWORKS = 5;

  /** Last port of the last slot. */
  public static final int HIGHEST_PORT = LOWEST_PORT + COUNT * SIZE - 1;

  /**
   * The slot that a port belongs to. For a port outside the range, the result is not a valid slot.
   */
  public static PortSlot of(int port) {
    return new PortSlot(Math.floorDiv(port - LOWEST_PORT, SIZE));
  }

  public boolean exists() {
    return number >= 0 && number < COUNT;
  }

  public int firstPort() {
    return LOWEST_PORT + SIZE * number;
  }

  /** Port on which both load balancers accept clients if the API servers use the clients' port. */
  public int redirectTarget() {
    return firstPort();
  }

  /** Load balancer {@code lb-a}, on 127.0.0.1: its health, its status and its metrics. */
  public int healthPortA() {
    return firstPort() + 1;
  }

  /** The same for {@code lb-b}. */
  public int healthPortB() {
    return firstPort() + 2;
  }

  /** Both load balancers: {@code /whoami}, which the operator asks through the virtual IP. */
  public int answerPort() {
    return firstPort() + 3;
  }

  /** Status of a node: {@code /status}, {@code /healthz}, {@code /backends}, {@code /metrics}. */
  public int statusPort() {
    return firstPort() + 4;
  }

  /**
   * Metrics of the kube-vip of a network, on 127.0.0.1. {@code network}: 0 to {@link #NETWORKS} -
   * 1.
   */
  public int kubeVipPort(int network) {
    return firstPort() + 5 + network;
  }

  /** All ten ports, including unused ones. */
  public IntStream ports() {
    return IntStream.range(firstPort(), firstPort() + SIZE);
  }
}
