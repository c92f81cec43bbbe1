package dev.mainstay.operator.protocol.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolReport.Address;
import dev.mainstay.operator.protocol.pool.PoolReport.Nic;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The texts that the operator and the agents of a pool exchange. */
class PoolTextsTest {
  private static final IpAddress ADDRESS = IpAddress.of("192.0.2.200");
  private static final PoolConfig CONFIG =
      new PoolConfig(
          new PoolSlot(2),
          100,
          List.of("a", "b"),
          List.of(
              new Instance(
                  ADDRESS,
                  60,
                  List.of(
                      new PoolMember("a", "eth0", IpAddress.of("192.0.2.11")),
                      new PoolMember("b", "bond0.7", IpAddress.of("192.0.2.12"), true))),
              new Instance(IpAddress.of("2001:db8::1"), 61, List.of())),
          List.of(
              new Use(
                  ADDRESS,
                  List.of(ServicePort.of("53/UDP"), ServicePort.of("80/TCP")),
                  List.of(31000))));

  @Test
  void configIsReadAsWritten() {
    assertThat(PoolConfig.read(CONFIG.text())).isEqualTo(CONFIG);
  }

  @Test
  void unknownLinesAndKeysAreIgnored() {
    // Given
    String newer = CONFIG.text().replace("\npool ", "\nroute via=x\npool color=blue ");

    // Then
    assertThat(PoolConfig.read(newer)).isEqualTo(CONFIG);
  }

  @ParameterizedTest(name = "{0} becomes {1}")
  @CsvSource({
    "mainstay-pool 1, mainstay-pool 2",
    "end, en",
    "pool slot, lake slot",
    "slot=2, slot=8",
    "interval=100, interval=",
    "80/TCP, 80",
    "80/TCP, 0/TCP",
    "source=192.0.2.11, source=a",
    "node=a, node=%"
  })
  void damagedConfigIsRefused(String good, String bad) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PoolConfig.read(CONFIG.text().replace(good, bad)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b+c = 100 %", "two\r\nlines\nend"})
  void reportIsReadAsWritten(String problem) {
    // Given
    var report =
        new PoolReport(
            "a",
            "0123456789",
            problem,
            true,
            List.of(
                new Nic(
                    "eth0",
                    List.of(IpPrefix.of("192.0.2.11/24"), IpPrefix.of("2001:db8::11/64")),
                    List.of(IpAddress.of("2001:db8::11")))),
            List.of(new Address(ADDRESS, State.FOREIGN, "02:00:00:00:00:99")));

    // Then
    assertThat(PoolReport.read(report.text())).isEqualTo(report);
  }

  @Test
  void unknownStateIsWaiting() {
    // Given
    String text = "mainstay-pool-report 1\nnode name=a\naddress ip=192.0.2.200 state=NEW\nend\n";

    // Then
    assertThat(PoolReport.read(text).address(ADDRESS).map(Address::state)).contains(State.WAITING);
  }
}
