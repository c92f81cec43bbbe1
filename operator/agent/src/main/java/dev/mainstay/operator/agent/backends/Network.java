package dev.mainstay.operator.agent.backends;

import java.io.IOException;
import java.net.InetSocketAddress;

/** Probes other machines by TCP. Tests have a fake. */
public interface Network {
  /** Makes one handshake. Throws if this node cannot, which says nothing about the other one. */
  Handshakes.Result handshake(InetSocketAddress to, int timeoutMillis) throws IOException;

  /** Opens a group of handshakes, which costs more. */
  Handshakes handshakes() throws IOException;
}
