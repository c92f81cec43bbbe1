package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;

/**
 * The lines of haproxy.cfg that keep a reserve above {@code maxConnections} for addresses with few
 * connections. Below that limit nobody is refused, because many clients may share one address.
 *
 * <p>lb-entrypoint.sh sets the two variables, after it has fitted the reserve to the limit of open
 * files. It sets none if no files are left for a reserve.
 */
record FairShare(ConfigWriter file, int maxConnections) {
  /** 40 MiB at most, which the fixed part of the memory limit has room for. */
  private static final int LARGEST_RESERVE = 1000;

  /** In one HAProxy. A node with its kubelet and pods has fewer. */
  private static final int FEW_CONNECTIONS = 50;

  /** The comment that lb-entrypoint.sh reads. */
  void head() {
    file.line(joined(word("# mainstay share="), whole(Math.min(LARGEST_RESERVE, maxConnections))));
  }

  /** Lines of the clients' frontend, after its {@code maxconn}. */
  void clientPort() {
    ConfigWord many = joined(word("{ sc0_conn_cur gt "), whole(FEW_CONNECTIONS), word(" }"));
    // The type ipv6 holds addresses of both families.
    file.line(word("stick-table type ipv6 size 200k expire 10s store conn_cur"));
    file.line(word(".if defined(MAINSTAY_RESERVE_END)"));
    file.line(word("maxconn \"${MAINSTAY_RESERVE_END}\""));
    file.line(word("tcp-request connection track-sc0 src"));
    file.line(
        word("tcp-request connection reject if"),
        many,
        word("{ fe_conn gt \"${MAINSTAY_RESERVE_BEGIN}\" }"));
    file.line(
        word("tcp-request connection set-var(sess.most) var(proc.busiest),table_conn_cur(api) if"),
        many);
    file.line(
        word("tcp-request connection set-var(proc.busiest) src if"),
        many,
        word("!{ sc0_conn_cur,sub(sess.most) le 0 }"));
    file.line(word(".endif"));
  }

  /** Part of the page {@code /status}: the address with the most connections, and their number. */
  static ConfigWord status() {
    return joined(
        word(",\\\"busiest\\\":\\\"%[var(proc.busiest)] "),
        word("%[var(proc.busiest),table_conn_cur(api)]\\\""));
  }
}
