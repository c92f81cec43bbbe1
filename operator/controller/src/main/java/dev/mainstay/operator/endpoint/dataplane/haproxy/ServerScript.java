package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.name;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * {@code servers.lua}, which applies the {@code ServerList}, and its lines in haproxy.cfg.
 *
 * <p>Spare servers in haproxy.cfg would need no script, but would put their own names into the
 * metrics. A reload would leave an old process behind for each change.
 */
public final class ServerScript {
  public static final String FILE = "servers.lua";
  public static final String TEXT = read();

  private ServerScript() {}

  private static String read() {
    try (var in = Objects.requireNonNull(ServerScript.class.getResourceAsStream(FILE))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Lines of the section {@code global}. {@code default-server} does not apply to a server that is
   * added at run time, so the script gets the options.
   */
  static void global(ConfigWriter file, HealthChecks checks) {
    // Each pod has a /dev/shm of its own, and only HAProxy's user may open the socket.
    ConfigWord socket = word("\"unix@/dev/shm/mainstay-runtime-${MAINSTAY_HEALTH_PORT}\"");
    file.line(word("stats socket"), socket, word("mode 600 level admin"));
    file.line(
        word("lua-load /etc/mainstay/lb/" + FILE),
        socket,
        quoted(checks.serverOptions()),
        quoted(joined(word("weight 0 ssl "), HealthChecks.VERIFIED)),
        // The hash of haproxy.cfg names the ConfigMap, so it must change with the script.
        joined(word("# "), name(ConfigHash.of(TEXT))));
  }

  /** Lines of a TCP frontend, whose first clients must wait until the servers exist. */
  static void awaitInTcp(ConfigWriter file) {
    file.line(word("tcp-request inspect-delay 2s"));
    file.line(word("tcp-request content lua.await_servers if { nbsrv(last-resort) eq 0 }"));
  }

  /**
   * Closes the port also while a node lacks the agent's rules. A redirected connection is for a
   * virtual IP. A list of those would reject clients whenever it is older than the redirect.
   */
  static void rejectAtNodeAddresses(ConfigWriter file) {
    file.line(word("tcp-request content reject if { dst -f virt@nodes } !{ src_is_local }"));
  }

  /** Like {@link #awaitInTcp}, for an HTTP frontend. */
  static void awaitInHttp(ConfigWriter file) {
    file.line(word("http-request lua.await_servers if { nbsrv(last-resort) eq 0 }"));
  }

  private static ConfigWord quoted(ConfigWord options) {
    return joined(word("\""), options, word("\""));
  }
}
