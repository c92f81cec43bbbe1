package dev.mainstay.operator.agent.redirect;

import static dev.mainstay.operator.agent.node.ConfigBuilder.VIP;
import static dev.mainstay.operator.agent.node.ConfigBuilder.vrrp;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.addresses.VrrpCounters;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Texts for nftables. Cases: {@code src/test/resources/golden/nftables}. */
class RedirectTableTest {
  private static final Vrrp VRRP = vrrp("192.0.2.100", "eth0", 254);

  private final RedirectTable table = new RedirectTable(new PortSlot(1), Family.IPV4);

  @Test
  void writesTables() throws IOException {
    // Given
    Golden golden = Golden.of("nftables", "slot-1");

    // Then
    golden.expect("redirect.nft", table.create(6443, true, false));
    golden.expect(
        "redirect-ipv6.nft",
        new RedirectTable(new PortSlot(1), Family.IPV6).create(6443, true, false));
    golden.expect(
        "vrrp.nft", new VrrpCounters(new PortSlot(1), Family.IPV4, List.of(VRRP)).create());
    golden.expect("redirect-closed.nft", table.create(6443, true, true));
    golden.expect("redirect-without-socket.nft", table.create(6443, false, false));
    golden.expect(
        "redirect-ipv6-without-socket.nft",
        new RedirectTable(new PortSlot(1), Family.IPV6).create(6443, false, false));
    List<Vrrp> ipv6 = List.of(vrrp("2001:db8::100", "eth0", 254));
    golden.expect("vrrp-ipv6.nft", new VrrpCounters(new PortSlot(1), Family.IPV6, ipv6).create());
    golden.expectNoOtherFiles();
  }

  /** One line is one transaction, so the entry is never missing. */
  @Test
  void entriesAreReplacedInOneLine() {
    assertThat(table.fill(List.of(VIP), 6443))
        .isEqualTo(
            "flush set ip mainstay_1 redirected;"
                + " add element ip mainstay_1 redirected { 192.0.2.100 . 6443 };");
  }

  @Test
  void readsWhetherVrrpWasHeard() {
    assertThat(VrrpCounters.heard("counter heard {\n\tpackets 0 bytes 0\n}")).isFalse();
    assertThat(VrrpCounters.heard("counter heard {\n\tpackets 12 bytes 480\n}")).isTrue();
  }
}
