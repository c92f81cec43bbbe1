package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.millis;
import static dev.mainstay.operator.protocol.config.ConfigWord.path;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.api.v1alpha1.HealthCheck;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;

/**
 * The lines of haproxy.cfg that check the API servers.
 *
 * <p>A server that answers 401 is up, because it may well be ready. From its first 401 on, a
 * process sends the token of an account without rights, and so learns the readiness. A server that
 * answers 403 is down, because every API server does so for a moment while it starts.
 *
 * <p>The variables {@code proc.until_401} and {@code proc.until_403} hold the uptime until which
 * the last such answer counts as recent. They are 0 before the first one.
 */
record HealthChecks(ConfigWriter file, HealthCheck check) {
  /** The token goes only to a server that passes this. */
  static final ConfigWord VERIFIED =
      word("verify required ca-file /etc/mainstay/ca/ca.crt verifyhost kubernetes.default.svc");

  /** Value of the header. Empty before the first 401 and without a token. */
  static final ConfigWord AUTHORIZATION = word("%[var(proc.authorization)]");

  /** A condition: {@link #AUTHORIZATION} is not empty. */
  static final ConfigWord SENDS_TOKEN = word("{ var(proc.authorization) -m len gt 0 }");

  /** A condition: a server has answered 401 recently. */
  static final ConfigWord RECENT_401 = word("{ uptime,sub(proc.until_401) lt 0 }");

  /** A condition: no server has answered 403 recently. */
  static final ConfigWord NO_RECENT_403 = word("{ uptime,sub(proc.until_403) ge 0 }");

  /** Applies while a server changes its state, so that a failure is confirmed sooner. */
  private static final int FAST_CHECK_MILLIS = 250;

  /** A server that is down costs little to ask, and is needed as soon as it is back. */
  private static final int DOWN_CHECK_MILLIS = 1000;

  /** Lines of the section {@code global}. */
  void global() {
    file.line(word("set-var proc.until_401 int(0)"));
    file.line(word("set-var proc.until_403 int(0)"));
    file.line(word("lua-load /usr/local/share/lb-token.lua")); // it fills the map
  }

  /** Lines of the backend with the API servers. */
  void apiServers() {
    file.line(word("option httpchk"));
    // The map has no key "none". HAProxy 3.0 lets only one rule read a map that has no file.
    file.line(
        word("http-check set-var(proc.authorization)"),
        word("var(proc.until_401),bool,iif(token,none),map(virt@authorization)"));
    // HAProxy leaves out a header whose value is empty.
    request(word("hdr Authorization "), AUTHORIZATION);
    // A rule that fails ends the check, so the first one lets all answers pass that are noted.
    file.line(word("http-check expect status 200,401,403"));
    file.line(
        joined(word("http-check set-var(check.until) uptime,add("), recentSeconds(), word(")")));
    note(whole(401));
    note(whole(403));
    expectAnswer();
  }

  /** The options of each server of that backend. */
  ConfigWord serverOptions() {
    // A dead server has the fewest connections, so leastconn sends it the new ones. Therefore
    // two failed connects mark it down. We do not use "on-marked-down shutdown-sessions": it
    // also ends connections that HAProxy would still redispatch (21 of 900 requests failed at
    // 100 per second, 0 to 1 without it). The node agent ends the connections to a server
    // that cannot serve. Without the agent, keepalive ends the quiet ones to a dead node.
    return joined(
        word("check check-ssl "),
        VERIFIED,
        word(" inter "),
        millis(check.intervalMillis()),
        word(" fastinter "),
        millis(Math.min(FAST_CHECK_MILLIS, check.intervalMillis())),
        word(" downinter "),
        millis(Math.min(DOWN_CHECK_MILLIS, check.intervalMillis())),
        word(" fall "),
        whole(check.fall()),
        word(" rise "),
        whole(check.rise()),
        word(" observe layer4 error-limit 2 on-error mark-down"));
  }

  /**
   * Every ten seconds the process sends a request to itself, which has to reach an API server as a
   * client's request does. A 401 proves that as well, so this needs no token.
   */
  void itself(ConfigWord ownSocket) {
    file.section(
        () -> {
          // Until the first check ends, HAProxy reports this server as up. Both timeouts together
          // are shorter than the time for which the operator does not trust a new pod.
          file.line(word("timeout connect 2s"));
          file.line(word("timeout check 2s"));
          file.line(word("option httpchk"));
          request();
          expectAnswer();
          file.line(
              word("server api"),
              ownSocket,
              word("check check-ssl"),
              VERIFIED,
              word("inter 10s downinter 2s fall 1 rise 1"));
        },
        word("backend itself"));
  }

  private void request(ConfigWord... header) {
    file.line(
        word("http-check send meth GET uri"),
        path(check.path()),
        word("ver HTTP/1.1 hdr Host kubernetes.default.svc"),
        joined(header));
  }

  private void expectAnswer() {
    file.line(word("http-check expect status 200,401"));
  }

  /**
   * Rules of a check have no conditions. For another status, {@code iif} gives an empty text. That
   * is no number, so the variable keeps its value.
   */
  private void note(ConfigWord status) {
    file.line(
        joined(word("http-check set-var(proc.until_"), status, word(")")),
        joined(word("status,sub("), status, word("),iif(,1),mul(check.until)")));
  }

  /** Lasts until the next check of the same server has ended. */
  private ConfigWord recentSeconds() {
    return whole(Math.ceilDiv(check.intervalMillis() + check.timeoutMillis(), 1000) + 1);
  }
}
