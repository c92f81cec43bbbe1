package dev.mainstay.operator.agent.redirect;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.ConfigBuilder.vrrp;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.kernel.NatChain;
import dev.mainstay.operator.agent.node.ConfigBuilder;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.SnapshotBuilder;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connections to the API servers' port of a virtual IP reach the load balancers. */
class RedirectTest {
  private static final ConfigBuilder CONFIG = keepalived().redirecting();
  private static final ConfigBuilder DUAL_STACK =
      keepalived(vrrp("192.0.2.100", "eth0", 254), vrrp("2001:db8::100", "eth0", 254))
          .redirecting();
  private static final String OK = "HTTP/1.1 200 OK\r\n\r\n3\n";
  private static final String API =
      "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n";

  @TempDir private Path run;
  private final FakeNode node = new FakeNode();
  private Redirect redirect;

  @BeforeEach
  void setUp() throws IOException {
    redirect = new Redirect(node.machine(run), () -> {});
  }

  @Test
  void entriesAreWrittenOnceWhileLoadBalancerWorks() {
    // When
    rounds(5, true);

    // Then
    assertThat(transactions()).singleElement().asString().contains("{ 192.0.2.100 . 6443 }");
    assertThat(redirect.problem()).isEmpty();
  }

  @Test
  void entriesAreWrittenAgainWhenTheTableIsGone() {
    // Given
    rounds(1, true);
    node.outputs.put("nft list", "Error: No such file or directory");

    // When
    rounds(2, true);

    // Then
    assertThat(transactions()).hasSize(2);
  }

  @ParameterizedTest(name = "load balancer works: {0}")
  @CsvSource({"true", "false"})
  void entriesOfASavedCopyAreReplacedOnce(boolean works) {
    // Given
    rounds(1, true);
    rounds(1, works);
    node.done.clear();
    node.stamp = "other";

    // When
    rounds(5, works);

    // Then
    assertThat(node.done).filteredOn(line -> line.startsWith("nft flush set")).hasSize(1);
  }

  @Test
  void kernelWithoutSocketModuleRedirectsAllTheSame() {
    // Given
    node.refusedInput = "socket transparent";

    // When
    rounds(1, true);

    // Then
    assertThat(transactions()).singleElement().asString().contains("192.0.2.100");
    assertThat(redirect.problem()).isEmpty();
    assertThat(node.log).anyMatch(line -> line.contains("nft_socket"));
  }

  @Test
  void changeIsWrittenAtOnce() {
    // Given
    redirect.next(working());
    redirect.next(observe(CONFIG, false, false));
    node.done.clear();

    // When
    redirect.next(working());
    redirect.next(observe(keepalived(vrrp("192.0.2.101", "eth0", 254)).redirecting(), true, false));

    // Then
    assertThat(node.done)
        .satisfiesExactly(
            back -> assertThat(back).contains("192.0.2.100"),
            changed -> assertThat(changed).contains("192.0.2.101"));
  }

  @Test
  void apiServerAnswersWithoutLoadBalancer() {
    // When
    rounds(5, false);

    // Then
    assertThat(node.done).containsExactly("nft flush set ip mainstay_0 redirected");
  }

  @Test
  void nothingIsRedirectedWithoutNeed() {
    // When
    redirect.next(observe(keepalived(), true, false));

    // Then
    assertThat(node.done).containsExactly("nft flush set ip mainstay_0 redirected");
  }

  /** Clients of a kube-vip that is not Mainstay's go on using the API servers. */
  @ParameterizedTest(name = "port {0}")
  @CsvSource({"2112, false", "0, true"})
  void waitingKeepalivedRedirectsOnlyForOwnKubeVip(int port, boolean redirects) {
    // When
    redirect.next(observe(keepalived().redirecting().awaiting(port), true, true));

    // Then
    assertThat(node.done.getFirst().contains("add element")).isEqualTo(redirects);
  }

  @ParameterizedTest(name = "load balancer works: {0}, another kube-vip runs: {1}")
  @CsvSource({"true, false, true", "false, false, false", "true, true, false"})
  void portIsClosedOnceAndOpenedAgainInEveryState(
      boolean works, boolean stranger, boolean redirects) {
    // Given
    ConfigBuilder config = keepalived().redirecting().awaiting(2112);

    // When
    for (Family[] closed : new Family[][] {{Family.IPV4}, {}}) {
      for (int round = 0; round < 3; round++) {
        redirect.next(observe(config.closing(closed), works, stranger));
        node.sleep(1000);
      }
    }

    // Then
    assertThat(node.loaded).map(rules -> rules.contains("syn drop")).containsExactly(true, false);
    assertThat(transactions()).hasSize(2).allMatch(line -> line.contains("add") == redirects);
  }

  /** HAProxy listens on IPv4 in any case. */
  @Test
  void familyWithoutVirtualIpIsClosedUntilThatIsTurnedOff() {
    // Given
    ConfigBuilder config = keepalived(vrrp("2001:db8::100", "eth0", 254)).redirecting();

    // When, then
    redirect.next(observe(config.closing(Family.IPV4, Family.IPV6), true, false));
    assertThat(node.loaded).hasSize(2).allMatch(rules -> rules.contains("syn drop"));

    // When, then
    redirect.next(observe(config.closing(), true, false));
    assertThat(node.done).contains("nft delete table ip mainstay_0");
  }

  @Test
  void errorOfNftIsReported() {
    // Given
    node.outputs.put("nft flush", "Error: No such file or directory");
    node.outputs.put(
        "nft -f -", "Error: Could not process rule: Operation not permitted\ntable ip\n  ^^");

    // When
    redirect.next(working());
    redirect.next(working());

    // Then
    assertThat(redirect.problem())
        .isEqualTo("nft: Could not process rule: Operation not permitted");
    assertThat(node.log).hasSize(1);
  }

  @Test
  void rulesOfOthersAreReportedUntilTheyAreGone() {
    // Given
    node.natChains.add(new NatChain("inet", "other", "pre", "prerouting", -150));
    node.outputs.put("nft list chain inet other pre", "tcp dport 6443 dnat to 10.0.0.9");

    // When
    redirect.next(working());

    // Then
    assertThat(redirect.problem())
        .isEqualTo("chain pre of the nftables table inet other comes first and sends it elsewhere");

    node.outputs.clear();
    redirect.next(working());
    assertThat(redirect.problem()).as("searched only every 30 s").isNotEmpty();
    node.sleep(30_000);
    redirect.next(working());
    assertThat(redirect.problem()).isEmpty();
  }

  @ParameterizedTest(name = "load balancer here {0}, on peer {1}, API server {2}: {3}")
  @CsvSource({
    "false, false, true, true",
    "true, false, true, false",
    "false, true, true, false",
    "false, false, false, false"
  })
  void apiServerStandsInIfNoNodeHasLoadBalancer(
      boolean here, boolean peer, boolean api, boolean standsIn) {
    // Given
    if (peer) {
      node.answers.put("192.0.2.12:9444/backends", OK);
    }
    if (api) {
      node.answers.put("192.0.2.11:6443/", API);
    }

    // Then
    assertThat(redirect.standsIn(observe(CONFIG, here, false))).isEqualTo(standsIn);
  }

  @Test
  void apiServerStandsInWhileTheFirstNetworkIsDead() {
    // Given
    var two = keepalived(vrrp("198.51.100.100", "eth1", 254), vrrp("192.0.2.100", "eth0", 254));
    node.answers.put("192.0.2.11:6443/", API);

    // Then

    assertThat(redirect.standsIn(observe(two.redirecting(), false, false))).isTrue();
  }

  @Test
  void tableOfIpv6IsDeletedWithItsLastAddress() {
    // Given
    redirect.next(observe(DUAL_STACK, true, false));

    // When
    rounds(3, true);

    // Then
    assertThat(transactions())
        .satisfiesExactly(
            ipv4 -> assertThat(ipv4).endsWith("ip mainstay_0 redirected { 192.0.2.100 . 6443 };"),
            ipv6 ->
                assertThat(ipv6).endsWith("ip6 mainstay_0 redirected { 2001:db8::100 . 6443 };"),
            end -> assertThat(end).isEqualTo("nft delete table ip6 mainstay_0"));
  }

  @Test
  void tableThatAnEarlierAgentHasLeftIsDeletedOnce() {
    // Given
    node.natChains.add(new NatChain("ip6", "mainstay_0", "output", "output", -110));

    // When
    rounds(3, true);

    // Then
    assertThat(node.done).containsOnlyOnce("nft delete table ip6 mainstay_0");
  }

  @Test
  void kernelWithoutIpv6RedirectsIpv4() {
    // Given
    node.refusedInput = "table ip6";

    // When
    redirect.next(observe(DUAL_STACK, true, false));

    // Then
    assertThat(transactions()).singleElement().asString().contains("192.0.2.100");
    assertThat(redirect.problem()).startsWith("nft, for IPv6: ");
  }

  private void rounds(int count, boolean balanced) {
    for (int round = 0; round < count; round++) {
      redirect.next(observe(CONFIG, balanced, false));
      node.sleep(1000);
    }
  }

  private NodeSnapshot working() {
    return observe(CONFIG, true, false);
  }

  private List<String> transactions() {
    return node.done.stream().filter(line -> !line.startsWith("nft list")).toList();
  }

  private NodeSnapshot observe(ConfigBuilder config, boolean balanced, boolean waiting) {
    SnapshotBuilder now =
        SnapshotBuilder.at(node.millis())
            .with(config)
            .loadBalancers(SnapshotBuilder.loadBalancer(balanced, 3));
    return (waiting ? now.waiting() : now).observe();
  }
}
