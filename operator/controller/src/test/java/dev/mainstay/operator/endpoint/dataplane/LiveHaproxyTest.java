package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the real HAProxy with the golden files, on a host without IPv6 and with hostile clients. */
class LiveHaproxyTest extends ImageTestBase {
  private static final String BEGIN =
      DataPlaneImage.CA
          + """
      mkdir -p /run/mainstay
      haproxy -db -f /check/haproxy.cfg >/check/log 2>&1 &
      started=$!
      own=$(hostname -i)
      ask() { # ADDRESS: prints the first line of the answer
        timeout 1 bash -c '
          exec 3<>"/dev/tcp/$0/$1" && printf "GET /whoami HTTP/1.0\\r\\n\\r\\n" >&3 && head -n 1 <&3' "$1" "$PORT"
      }
      hold() { # TEXT: keeps 50 connections open that have sent it
        while true; do
          held=()
          for _ in {1..50}; do
            exec {one}<>"/dev/tcp/127.0.0.1/$PORT" && printf "$1" >&$one
            held+=("$one")
          done
          sleep 1
          for one in "${held[@]}"; do exec {one}>&-; done
        done
      }
      for _ in {1..300}; do (exec 3<>"/dev/tcp/127.0.0.1/$PORT") 2>/dev/null && break; sleep 0.1; done
      """;

  /** The boot option {@code ipv6.disable=1} is common on hardened hosts. */
  @ParameterizedTest(name = "{0}, port {1}")
  @CsvSource({"haproxy/three-nodes, 8443", "haproxy/three-nodes, 9443"})
  void haproxyListensOnHostWithoutIpv6(String golden, int port) throws IOException {
    // When
    String output =
        run(
            golden,
            port,
            "exec 3<>/dev/tcp/$own/$PORT && echo connected",
            "--security-opt",
            "seccomp=src/test/resources/seccomp/without-ipv6.json");

    // Then
    assertThat(output).contains("connected");
  }

  /**
   * Half of the requests come from the address of the hostile clients, because pods and the
   * operator's replica of a node share one address. The others come from another node.
   */
  @ParameterizedTest(name = "port {1}: 500 connections that send ''{2}''")
  @CsvSource({
    "haproxy/three-nodes, 9443, ''",
    "haproxy/three-nodes, 9443, 'GET / HTTP/1.1\\r\\nA: b'",
  })
  void haproxyAnswersWhileOneClientHoldsFiveHundredConnections(String golden, int port, String sent)
      throws IOException {
    // When
    String output =
        run(
            golden,
            port,
            """
            for _ in {1..10}; do hold '%s' 2>/dev/null & started="$started $!"; done
            sleep 2
            for _ in {1..10}; do ask 127.0.0.1; ask "$own"; done
            """
                .formatted(sent),
            DataPlaneImage.CPU_PRIORITY);

    // Then
    assertThat(output.lines().filter(line -> line.startsWith("HTTP/1."))).as(output).hasSize(20);
  }

  /**
   * The operator's replicas open 40 such connections a second. The kernel keeps each one back for a
   * second.
   */
  @Test
  void connectionWithoutRequestDoesNotReachHaproxy() throws IOException {
    // When
    String output =
        run(
            "haproxy/three-nodes",
            9443,
            """
            open=(/proc/$started/fd/*)
            for _ in {1..50}; do exec {one}<>"/dev/tcp/127.0.0.1/$PORT"; done
            sleep 0.2
            now=(/proc/$started/fd/*)
            ask 127.0.0.1
            echo "accepted: $((${#now[@]} - ${#open[@]}))"
            """);

    // Then
    assertThat(output).contains("HTTP/1.");
    int accepted = Integer.parseInt(output.replaceAll("(?s).*accepted: (-?\\d+).*", "$1"));
    assertThat(accepted).as(output).isLessThan(25);
  }

  /** As a client with an open connection sees it when the node of its API server dies. */
  @Test
  void quietConnectionToServerThatVanishedEndsWithoutTheAgent() throws IOException {
    // When
    String output =
        run(
            "haproxy/one-node",
            8443,
            """
            ip addr add 192.0.2.11/32 dev lo
            printf '%s\\n' 'defaults' ' mode http' ' timeout client 1h' 'frontend server' \\
              ' bind 192.0.2.11:6443' >/check/server.cfg
            haproxy -db -f /check/server.cfg >/dev/null 2>&1 & started="$started $!"
            for _ in {1..300}; do ss -Hltn sport 6443 | grep -q . && break; sleep 0.1; done
            exec 3<>"/dev/tcp/127.0.0.1/$PORT"
            printf 'first' >&3
            sleep 1
            nft -f - <<<'table ip cut { chain out { type filter hook output priority 0;
              ip daddr 192.0.2.11 tcp dport 6443 drop; }; }'
            SECONDS=0
            timeout 30 cat <&3
            echo "ended after $SECONDS s"
            """);

    // Then
    assertThat(output).containsPattern("ended after [12]\\d s");
  }

  private String run(String golden, int port, String script, String... options) throws IOException {
    Files.copy(Path.of("../golden", golden, "haproxy.cfg"), directory.resolve("haproxy.cfg"));
    Files.copy(Path.of("../golden", golden, "servers"), directory.resolve("servers"));
    return DataPlaneImage.check(
            directory,
            "PORT=" + port + "\n" + BEGIN + script + "\nkill $started; cat /check/log",
            options)
        .output();
  }
}
