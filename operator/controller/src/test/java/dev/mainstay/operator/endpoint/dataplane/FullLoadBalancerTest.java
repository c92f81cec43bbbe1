package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Two real HAProxy processes on one port, each with room for 20 connections. */
class FullLoadBalancerTest extends FakeServersTestBase {
  @Test
  void newConnectionsGoToTheOneWithRoomAndOneAlwaysListens() throws IOException {
    // When
    String output =
        run(
            """
            sed -i 's/8000/20/g; s/share=1000/share=0/' /etc/mainstay/lb/haproxy.cfg
            count() { get $1 /metrics | grep -oP 'frontend_current_sessions.proxy="api". \\K\\d+' || echo -; }
            state() {
              echo $(count 9441) $(count 9442) \\
                $(ss -Hltn 'sport 9440' | awk '{ n += $2 } END { print NR " listening, " n + 0 " waiting" }')
            }
            step() { echo "$1: $(await "$2")"; }
            clients() {
              (for _ in $(seq $1); do exec {fd}<>/dev/tcp/127.0.0.1/9440; done; exec sleep 300) &
            }
            servers open open open; load_balancer
            step alone '0 - 1 listening, 0 waiting'
            clients 20; first=$!
            step 'full and alone' '20 - 1 listening, 0 waiting'
            MAINSTAY_HEALTH_PORT=9442 load_balancer
            step 'the other is back' '20 0 1 listening, 0 waiting'
            clients 19
            step 'new clients' '20 19 1 listening, 0 waiting'
            get 9441 /status | grep -oP '"passes":\\w+|"connections.*"limit":\\d+' | xargs
            touch /dev/shm/mainstay-stopping
            step 'before a stop' '20 19 2 listening, 0 waiting'
            rm /dev/shm/mainstay-stopping
            step 'without it' '20 19 1 listening, 0 waiting'
            clients 1
            step 'both full' '20 20 2 listening, 0 waiting'
            mainstay-check 9441 9442 && echo 'may hold the address'
            kill $first
            step 'room in the first' '0 20 1 listening, 0 waiting'
            disown -a; kill -KILL $(ss -Hltnp 'sport 9441' | grep -oP 'pid=\\K\\d+')
            step 'the first dies' '- 20 1 listening, 0 waiting'
            """);

    // Then
    assertThat(output.lines())
        .containsExactly(
            "alone: 0 - 1 listening, 0 waiting",
            "full and alone: 20 - 1 listening, 0 waiting",
            "the other is back: 20 0 1 listening, 0 waiting",
            "new clients: 20 19 1 listening, 0 waiting",
            "passes:true connections:20,limit:20",
            "before a stop: 20 19 2 listening, 0 waiting",
            "without it: 20 19 1 listening, 0 waiting",
            "both full: 20 20 2 listening, 0 waiting",
            "may hold the address",
            "room in the first: 0 20 1 listening, 0 waiting",
            "the first dies: - 20 1 listening, 0 waiting");
  }
}
