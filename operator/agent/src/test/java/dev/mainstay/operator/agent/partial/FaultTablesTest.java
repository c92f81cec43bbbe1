package dev.mainstay.operator.agent.partial;

import static dev.mainstay.operator.testing.Addresses.ip;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code OldNftTest} loads these golden files. */
class FaultTablesTest {
  @ParameterizedTest
  @CsvSource({"ipv4, 192.0.2.", "ipv6, 2001:db8::"})
  void notesPeersAndMutesAddresses(String family, String prefix) throws IOException {
    var tables = new FaultTables(new PortSlot(1));
    IpAddress own = ip(prefix + 11);
    IpAddress yielded = ip(prefix + 100);
    var muted = new TreeMap<>(Map.of(yielded, own, ip(prefix + 101), own));
    Golden golden = Golden.of("nftables", "partial-failure-" + family);

    golden.expect("heard-" + family + ".nft", tables.heard(own.family(), List.of(ip(prefix + 12))));
    golden.expect("muted-" + family + ".nft", tables.muted(own.family(), muted, Set.of(yielded)));
    golden.expectNoOtherFiles();
  }
}
