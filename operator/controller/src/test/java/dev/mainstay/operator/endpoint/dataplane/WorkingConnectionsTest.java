package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.vrrp.plan.Timing;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events that a direct client survives end no connection through the virtual IP. */
@Tag("whole")
class WorkingConnectionsTest extends WholeDataPlaneTestBase {
  private static final String START = ". /check/connections.sh\n";

  /** A stopped server is the control. */
  @Test
  void slowHandshakesEndNothing() throws IOException {
    String script =
        """
        cluster 1; hold 60
        slow_handshakes 2 3
        await "report 1 | grep -o 'down.:[^]]*]' | head -n 1" 'down":["cp-2","cp-3"]'
        sleep 15; still_open; new_clients 5
        freeze_api_server 2; await "grep -c 'cp-2 has failed for' /run/cp-1/agent.log" 1
        """;

    assertThat(run(START + script, IPV4)).containsExactly("60 open", "5 of 5 work");
  }

  /** A dead peer is the control. */
  @Test
  void shortOutagesOfTheHoldersLinkEndNothing() throws IOException {
    timing = Timing.RELAXED;
    String script =
        """
        cluster 1; hold 60
        for _ in 1 2; do NODES=1 switch_off 1.9; sleep 6.25; done
        still_open; serves 1
        grep -l 'Entering MASTER' /run/cp-?/log
        ip link set port2 down
        await "grep 'does not answer: closing' /run/cp-1/agent.log | grep -o 'cp-.'" cp-2
        """;

    assertThat(run(START + script, IPV4))
        .containsExactly("60 open", "cp-1 serves", "/run/cp-1/log");
  }
}
