package dev.mainstay.operator.protocol.http;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.protocol.config.ConfigWriter;

/**
 * Limits of a port that anybody on the network may connect to, so that one client cannot block the
 * others. A few hundred connections are always accepted. When more are open, each source address
 * may have only a few.
 *
 * <p>Below that number there is no limit for a source address, because many clients may share one.
 * Pods and the operator's replica reach other nodes from the address of their own node.
 */
public final class PortLimits {
  public static final int CONNECTIONS = 700;

  /** With more connections than this, each source address may have only a few. */
  private static final int CROWDED = 600;

  /**
   * Connections for each source address. That is enough for an operator replica, which opens at
   * most 100 a second and gets each answer within milliseconds.
   */
  public static final int FOR_EACH_SOURCE = 10;

  /** The last connections are for 127.0.0.1, where kube-vip asks whether to announce its routes. */
  private static final int FOR_LOOPBACK = 20;

  private PortLimits() {}

  /** Writes the lines of a frontend of HAProxy. {@code ipv6}: whether it has such clients too. */
  public static void limit(ConfigWriter file, boolean ipv6) {
    file.line(word("maxconn"), whole(CONNECTIONS));
    // The type ipv6 holds addresses of both families.
    file.line(
        word("stick-table type"),
        ipv6 ? word("ipv6") : word("ip"),
        word("size 10k expire 1m store conn_cur"));
    file.line(word("tcp-request connection track-sc0 src"));
    file.line(
        joined(
            word("tcp-request connection reject if { fe_conn gt "),
            whole(CROWDED),
            word(" } { sc0_conn_cur gt "),
            whole(FOR_EACH_SOURCE),
            word(" }")));
    file.line(
        word("tcp-request connection reject if { fe_conn gt"),
        whole(CONNECTIONS - FOR_LOOPBACK),
        word("} !{ src 127.0.0.1 }"));
  }
}
