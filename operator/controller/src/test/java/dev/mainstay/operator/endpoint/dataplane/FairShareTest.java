package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One client opens too many connections to the real HAProxy. */
class FairShareTest extends FakeServersTestBase {
  /** A connection to an address on lo comes from that address. */
  private static final String FUNCTIONS =
      """
      for n in {1..20}; do ip address add 198.51.100.$n/32 dev lo; done
      ip address add 2001:db8::1/128 dev lo nodad; ip address add 2001:db8::2/128 dev lo nodad
      sed -i 's/^\\( *bind \\)\\*\\(:.*\\)/&\\n\\1::\\2 v6only/' /etc/mainstay/lb/haproxy.cfg
      open() { # ADDRESS PORT COUNT TEXT
        (trap '' PIPE; for _ in $(seq $3); do exec {fd}<>/dev/tcp/$1/$2; printf "${4:-}" >&$fd; done; exec sleep 300) 2>/dev/null &
      }
      count() { get $1 /status | grep -oP '"connections":\\K\\d+' || echo -; }
      state() { echo $(count 9441) $(count 9442); }
      """;

  /** The limit is 100, and the first 50 of a reserve of 100 are for everybody. */
  @ParameterizedTest
  @CsvSource({"198.51.100.1, 198.51.100.2", "2001:db8::1, 2001:db8::2"})
  void othersAreServedWhileOneAddressHasAllAndNoneOfItsConnectionsEnds(String leaking, String other)
      throws IOException {
    // When
    String output =
        runLimited(
            """
            servers open open open; load_balancer; MAINSTAY_HEALTH_PORT=9442 load_balancer
            await '0 0'
            state() { echo $(($(count 9441) + $(count 9442))); }
            open %1$s 8443 200; echo "up to the limit of both: $(await 200)"
            # One burst could all go to one HAProxy, while the other has paused its listener.
            for _ in {1..80}; do open %1$s 8443 5; sleep 0.05; done
            echo "above it: $(await 300)"
            open %2$s 8443 10; echo "with another address: $(await 310)"
            get 9441 /status | grep -oP '"busiest":"\\K[^"]*'
            dropped() { get $1 /metrics | grep -oP '^haproxy_process_dropped_logs_total \\K\\d+'; }
            state() { echo $(($(cat /check/944?.log | grep -c ^connection) + $(dropped 9441) + $(dropped 9442))); }
            echo "logged or counted: $(await 310)"
            grep -ohP '^connection time=20\\S+Z client=\\K%2$s(?= port=\\d+ server=cp-\\d via=192.0.2.1\\d$)' /check/944?.log | uniq
            """
                .formatted(leaking, other));

    // Then
    assertThat(output.lines())
        .containsExactly(
            "0 0",
            "up to the limit of both: 200",
            "above it: 300",
            "with another address: 310",
            leaking + " 150",
            "logged or counted: 310",
            other);
  }

  /** kube-vip withdraws its routes after two failed checks. */
  @Test
  void loopbackIsAnsweredWhileManyAddressesFillTheAnswerPort() throws IOException {
    // When
    String output =
        runWith(
            "routed",
            FUNCTIONS
                + """
                sed -i 's/timeout http-request 2s/timeout http-request 1m/' /etc/mainstay/lb/haproxy.cfg
                servers open open open; load_balancer; await '0 -'
                state() { get 9441 /metrics | grep -oP 'frontend_current_sessions.proxy="answer". \\K\\d+'; }
                open 198.51.100.1 9443 600 G; await 600
                for n in {2..20}; do open 198.51.100.$n 9443 10 G; done; await 680
                timeout 5 bash -c "$(declare -f get code); code 9443 /announce"
                """,
            "--sysctl=net.ipv6.conf.lo.disable_ipv6=0");

    // Then
    assertThat(output.lines()).containsExactly("0 -", "600", "680", "200");
  }

  private String runLimited(String script) throws IOException {
    String logged =
        "load_balancer() { lb-entrypoint.sh >/check/$MAINSTAY_HEALTH_PORT.log 2>/dev/null & }\n";
    List<String> options = new ArrayList<>(List.of("--sysctl=net.ipv6.conf.lo.disable_ipv6=0"));
    // As kernel-setup.sh does on a node. Otherwise a listener that pauses resets what waits for it.
    if (Files.exists(Path.of("/proc/sys/net/ipv4/tcp_migrate_req"))) {
      options.add("--sysctl=net.ipv4.tcp_migrate_req=1");
    }
    return runWith("load-balancer", FUNCTIONS + logged + script, options.toArray(String[]::new));
  }
}
