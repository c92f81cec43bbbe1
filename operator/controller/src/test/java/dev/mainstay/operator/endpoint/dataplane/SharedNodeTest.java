package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.protocol.pool.ServicePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The real keepalived and agent on a node where other programs read addresses and use things up.
 */
class SharedNodeTest extends ImageTestBase {
  /** Flannel skips deprecated addresses, and the kubelet takes the first one. */
  private static final String DHCP =
      """
      ip -n cp-1 addr change 192.0.2.11/24 dev eth0 valid_lft 86400 preferred_lft 86400
      ip -n cp-1 -4 -o monitor address >/run/changes &
      choices() {
        echo "not deprecated: $(grep -c -v deprecated /run/changes)"
        ip -n cp-1 -4 -o addr show dev eth0 | awk '{print $4, /deprecated/ ? "deprecated" : "preferred"}'
      }
      """;

  /** Prints the sysctl that the agent's report on this port names. */
  private static final String SETTING =
      """
      setting() {
        on cp-1 bash -c 'exec 3<>/dev/tcp/127.0.0.1/$0; printf "GET /status HTTP/1.0\\r\\n\\r\\n" >&3; timeout 5 cat <&3' "$1" |
          grep -o 'fs.inotify.[a-z_]*'
      }
      """;

  @Test
  void endpointsAddressIsAlwaysDeprecatedAndReturnsAfterRemoval() throws IOException {
    assertThat(
            endpoint(
                DHCP
                    + """
                    ip -n cp-1 addr add 192.0.2.100/32 dev eth0 preferred_lft 0
                    endpoint_pod
                    await 'ip -n cp-1 -o addr show label eth0:ms0 | grep -c dynamic' 1
                    ip -n cp-1 addr del 192.0.2.100/32 dev eth0
                    await where 'cp-1 has 192.0.2.100/32'
                    on cp-1 mainstay-renew /check/cp-1.conf forever
                    choices
                    """))
        .containsExactly(
            "not deprecated: 0", "192.0.2.11/24 preferred", "192.0.2.100/32 deprecated");
  }

  @Test
  void poolsAddressIsAlwaysDeprecatedAndReturnsAfterRemoval() throws IOException {
    assertThat(
            pool(
                DHCP
                    + """
                    pool_pod
                    await held 192.0.2.200/32
                    ip -n cp-1 addr del 192.0.2.200/32 dev eth0
                    await held 192.0.2.200/32
                    choices
                    ip -n cp-1 route get 192.0.2.12 | grep -o 'src [0-9.]*'
                    """))
        .containsExactly(
            "not deprecated: 0",
            "192.0.2.11/24 preferred",
            "192.0.2.200/32 deprecated",
            "src 192.0.2.11");
  }

  @Test
  void poolWithoutInotifyNeverHasAnAddress() throws IOException {
    String script =
        """
        pool_pod
        await 'setting 9431' fs.inotify.max_user_instances
        await 'grep -c -m 2 "Unable to monitor" /run/cp-1/keepalived.log' 2
        grep -c 'Entering MASTER' /run/cp-1/keepalived.log
        echo "held: $(held)"
        """;
    assertThat(pool(SETTING + script, refuse("inotify_init1"))).containsExactly("0", "held: ");
  }

  /** Such a keepalived reads its files once, so it takes what was released before its start. */
  @Test
  void poolWithoutAWatchGivesItsAddressUp() throws IOException {
    String script =
        """
        pool_agent
        await 'cat /run/cp-1/released-192.0.2.200' 1
        agent=$(ip netns pids cp-1)
        kill -STOP $agent
        pool_keepalived
        await held 192.0.2.200/32
        kill -CONT $agent
        await held ''
        setting 9431
        """;
    assertThat(pool(SETTING + script, refuse("inotify_add_watch")))
        .containsExactly("fs.inotify.max_user_watches");
  }

  @ParameterizedTest
  @CsvSource({"inotify_init1, instances", "inotify_add_watch, watches"})
  void endpointWithoutInotifyKeepsItsAddress(String call, String kind) throws IOException {
    String script =
        """
        account
        endpoint_pod
        await where 'cp-1 has 192.0.2.100/32'
        next=$(($(grep -c 'Reload complete' /run/cp-1/keepalived.log) + 1))
        await "grep -c -m $next 'Reload complete' /run/cp-1/keepalived.log" $next
        setting 9444
        """;
    assertThat(endpoint(SETTING + script, refuse(call)))
        .containsExactly("cp-1 gets", "fs.inotify.max_user_" + kind);
  }

  /** AppArmor can refuse the signal. Here a function takes the place of the command. */
  @Test
  void loadBalancerStopsSoftlyIfItsHookMaySendNoSignal() throws IOException {
    Files.copy(
        Path.of("../golden/haproxy/three-nodes/haproxy.cfg"), directory.resolve("haproxy.cfg"));
    Files.copy(Path.of("src/test/resources/vrrp/await.sh"), directory.resolve("await.sh"));
    String script =
        """
        . /check/await.sh
        install -D /check/haproxy.cfg /etc/mainstay/lb/haproxy.cfg
        {
          await 'ss -Hltn sport 9441 | wc -l' 1
          sh -c 'kill() { false; }; . /usr/local/bin/lb-stop.sh'
          echo "the hook has ended"
          kill -USR1 1
        } &
        exec lb-entrypoint.sh
        """;
    assertThat(DataPlaneImage.check(directory, DataPlaneImage.CA + script).output())
        .contains("Proxy api stopped")
        .doesNotContain("the hook has ended");
  }

  /** Returns an option for Docker. The sysctls would hold for the whole host. */
  private String refuse(String systemCall) throws IOException {
    String profile =
        """
        {"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["%s"], "action": "SCMP_ACT_ERRNO"}]}
        """
            .formatted(systemCall);
    return "--security-opt=seccomp="
        + Files.writeString(directory.resolve("seccomp.json"), profile);
  }

  private List<String> endpoint(String script, String... options) throws IOException {
    Files.writeString(directory.resolve("servers.cfg"), AdoptedAddressTest.SERVERS);
    String start =
        """
        REAL_CHECK=yes; . /check/nodes.sh; . /check/agents.sh
        endpoint_pod() {
          rm /run/cp-1/keepalived.conf
          on cp-1 haproxy -db -f /check/servers.cfg &
          on cp-1 keepalived-entrypoint.sh >/run/cp-1/keepalived.log 2>&1 &
          agent cp-1
          tell cp-1
        }
        """;
    return DataPlaneImage.nodes(directory, "port-of-the-api-servers", start + script, options);
  }

  /** The pool has two addresses, and a Service uses the first. */
  private List<String> pool(String script, String... options) throws IOException {
    List<PoolMember> seats = List.of(new PoolMember("cp-1", "eth0", IpAddress.of("192.0.2.11")));
    IpAddress used = IpAddress.of("192.0.2.200");
    var config =
        new PoolConfig(
            new PoolSlot(0),
            100,
            List.of("cp-1"),
            List.of(
                new Instance(used, 60, seats),
                new Instance(IpAddress.of("192.0.2.201"), 61, seats)),
            List.of(new Use(used, List.of(ServicePort.of("80/TCP")), List.of())));
    Files.writeString(directory.resolve("pool.conf"), config.text());
    return DataPlaneImage.nodes(
        directory, "three-nodes", ". /check/nodes.sh; . /check/pool.sh\n" + script, options);
  }
}
