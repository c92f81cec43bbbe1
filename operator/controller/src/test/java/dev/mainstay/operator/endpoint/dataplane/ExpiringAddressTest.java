package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lifetime of a virtual IP, with the real kernel, keepalived and agent. */
class ExpiringAddressTest extends ImageTestBase {
  @Test
  void addressStaysWithoutAgentAndDiskAndGoesWithTheLastProcess() throws IOException {
    assertThat(
            run(
                """
                mount -t tmpfs -o size=1m tmpfs /run/cp-1 && mkdir /run/cp-1/{vip,json,shm}
                agents
                tell cp-1
                await 'lifetime cp-1' limited
                tell cp-2 cp-3
                await 'cat /run/cp-2/vrrp/* /run/cp-3/vrrp/* | grep -c BACKUP' 2
                account
                kill_on cp-1 java
                head -c 2M /dev/zero >/run/cp-1/fill
                sleep 20
                where
                echo "all are killed"
                kill_on cp-1
                await 'lifetime cp-1' none
                sleep 1
                where
                """))
        .containsExactly(
            "cp-1 has 192.0.2.100/32", "all are killed", "cp-2 gets", "cp-2 has 192.0.2.100/32");
  }

  /** As after a downgrade, or when the other nodes have left. */
  @Test
  void lifetimeEndsWithItsLineInTheConfiguration() throws IOException {
    assertThat(
            run(
                """
                agents
                tell cp-1
                await 'lifetime cp-1' limited
                account
                sed -i '/^# mainstay lifetime/d' /check/cp-1.conf
                tell cp-1
                await 'lifetime cp-1' forever
                ip -n cp-1 -o addr show to 192.0.2.100 | grep -o 'eth0:ms0'
                """))
        .containsExactly("eth0:ms0");
  }

  @Test
  void renewalAddsNoAddress() throws IOException {
    assertThat(
            run(
                """
                on cp-1 mainstay-renew /check/cp-1.conf
                lifetime cp-1
                ip -n cp-1 addr add 192.0.2.100/24 dev eth0
                on cp-1 mainstay-renew /check/cp-1.conf
                where
                lifetime cp-1
                """))
        .containsExactly("none", "cp-1 has 192.0.2.100/24", "forever");
  }

  @Test
  void routedAddressHasALifetimeUntilThePodIsReplaced() throws IOException {
    assertThat(
            run(
                """
                printf '# mainstay %s\\n' 'endpoint=main node=cp-1 generation=1' 'lifetime seconds=60' \\
                  'instance address=192.0.2.100/32 interface=lo network=0' >/run/cp-1/keepalived.conf
                ip -n cp-1 addr add 192.0.2.100/32 dev lo
                on cp-1 keepalived-entrypoint.sh &
                await 'lifetime cp-1' limited
                kill -TERM $(ip netns pids cp-1)
                await 'lifetime cp-1' forever
                echo stays
                """))
        .containsExactly("stays");
  }

  /** kube-proxy's strictARP. kube-vip may get the address on this node or on another. */
  @ParameterizedTest
  @ValueSource(strings = {"cp-1", "cp-2"})
  void bridgeToKubeVipAnswersWithStrictArpAndWithoutAgent(String next) throws IOException {
    assertThat(
            run(
                """
                ip netns exec cp-1 sh -c \\
                  'mount -t proc proc /mnt; echo 1 >/mnt/sys/net/ipv4/conf/all/arp_ignore'
                agents
                tell cp-1
                await 'lifetime cp-1' limited
                printf '# mainstay %s\\n' 'endpoint=main node=cp-1 generation=8' \\
                  'instance address=192.0.2.100/32 interface=eth0 network=0' \\
                  'keep address=192.0.2.100/32 interface=eth0 source=192.0.2.11' >/check/cp-1.conf
                tell cp-1
                await where 'cp-1 has 192.0.2.100/31'
                kill_on cp-1 java
                lifetime cp-1
                ip neigh flush all
                timeout 3 bash -c ': </dev/tcp/192.0.2.100/6443' && echo answers
                ip -n NEXT addr add 192.0.2.100/32 dev eth0
                agent cp-1
                await 'ip -n cp-1 -o addr show dev lo to 192.0.2.100' ''
                ! where | grep /31
                """
                    .replace("NEXT", next)))
        .containsExactly("forever", "answers");
  }

  private List<String> run(String script) throws IOException {
    Files.writeString(directory.resolve("servers.cfg"), AdoptedAddressTest.SERVERS);
    return DataPlaneImage.nodes(
        directory,
        "port-of-the-api-servers",
        "REAL_CHECK=yes; . /check/nodes.sh; . /check/agents.sh; . /check/lifetime.sh\n" + script);
  }
}
