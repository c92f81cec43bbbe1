package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.testing.Addresses.ip;

import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code OldNftTest} loads these golden files. */
class CounterTableTest {
  @ParameterizedTest
  @CsvSource({"ipv4, 192.0.2.", "ipv6, 2001:db8::"})
  void countsEachPeer(String family, String prefix) throws IOException {
    var table = new CounterTable(new PoolSlot(1), ip(prefix + 11), "eth0");
    Golden golden = Golden.of("pool", "counters-" + family);

    golden.expect(
        "counters-" + family + ".nft", table.text(List.of(ip(prefix + 12), ip(prefix + 13))));
    golden.expectNoOtherFiles();
  }
}
