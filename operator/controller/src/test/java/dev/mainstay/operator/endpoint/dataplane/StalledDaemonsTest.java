package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real keepalived or HAProxy stands still, with a virtual IP of each family. */
@Tag("whole")
class StalledDaemonsTest extends ImageTestBase {
  @Test
  void twoStallsOnAllNodesCauseNoGap() throws IOException {
    String script =
        """
        cluster
        watch_gaps $V4 $V6
        for _ in 1 2; do
          signal_keepalived STOP cp-1 cp-2 cp-3
          sleep 4
          signal_keepalived CONT cp-1 cp-2 cp-3
          sleep 4
          settled
        done
        echo "$(starts) starts"
        """;

    assertThat(run(script)).containsExactly("3 starts");
  }

  /** The hang and the back-off together last longer than the lifetime of the addresses. */
  @Test
  void hungKeepalivedIsRestartedWhileTheAddressStays() throws IOException {
    String script =
        """
        BACK_OFF=10
        agents
        tell cp-1
        await 'form cp-1' 'eth0 128 nodad deprecated dynamic'
        watch_gaps $V4 $V6
        signal_keepalived STOP cp-1
        await starts 2
        await "states $V6" 'MASTER NONE NONE'
        await 'form cp-1' 'eth0 128 nodad deprecated dynamic'
        answers
        """;

    assertThat(run(script)).containsExactly("cp-1");
  }

  /** The other nodes have no keepalived, as in the kubelet's back-off. */
  @ParameterizedTest
  @ValueSource(strings = {"KILL", "TERM"})
  void lastHolderKeepsTheAddressWhenOnlyTheParentOfKeepalivedEnds(String signal)
      throws IOException {
    String script =
        """
        BACK_OFF=60
        agents
        tell cp-1
        await "states $V6" 'MASTER NONE NONE'
        sleep 2
        kill -%s "$(</run/cp-1/keepalived.pid)"
        await 'ip -n cp-1 -o addr show dev lo | grep -c -F -e $V4/ -e $V6/' 2
        holders $V4; holders $V6
        grep -c 'now STOP' /run/cp-1/agent.log || true
        """
            .formatted(signal);

    assertThat(run(script)).containsExactly("cp-1", "cp-1", signal.equals("KILL") ? "0" : "2");
  }

  @Test
  void staleCopyGoesWithAndWithoutAgent() throws IOException {
    String script =
        """
        cluster
        signal_keepalived STOP cp-1
        sleep 4
        holders $V4; holders $V6
        await starts 4
        settled
        kill_on cp-2 java
        kill_on cp-2 keepalived
        await starts 5
        sleep 2
        holders $V4; holders $V6
        """;

    assertThat(run(script)).containsExactly("cp-2", "cp-2", "cp-1", "cp-1");
  }

  @Test
  void addressHasAHolderWithOneSilentLoadBalancerOnEveryNode() throws IOException {
    String script =
        """
        sed '/bind :::/d; s/9441/9442/' /check/servers.cfg >/run/twin.cfg
        for i in 1 2 3; do
          ip netns exec cp-$i haproxy -db -f /run/twin.cfg & twins="$twins $!"
        done
        cluster
        kill -STOP $twins
        await "grep -A 99 'now MASTER' /run/cp-1/agent.log | grep -c -m 1 'now FAULT'" 1
        sleep 8
        holders $V4 | wc -w
        kill -CONT $twins
        settled
        await 'ls /run/cp-?/last-resort' ''
        """;

    assertThat(run(script)).containsExactly("1");
  }

  private List<String> run(String script) throws IOException {
    return DataPlaneImage.dualStackNodes(
        directory, ". /check/stalls.sh\n" + script, DataPlaneImage.CPU_PRIORITY);
  }
}
