package dev.mainstay.operator.pool.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.protocol.pool.NodeStates;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The two keys of a pool's ConfigMap, as the code of commit b410acc0 wrote them. */
class ReleasedPoolTest {
  private static final Path FOLDER = Path.of("../golden/released/pool");

  private final SimulatedPools sim = new SimulatedPools();
  private final ObjectMapper json = new ObjectMapper();
  private String text;
  private String leases;

  @BeforeEach
  void readConfigMap() throws IOException {
    text = Files.readString(FOLDER.resolve(PoolConfig.KEY));
    leases = Files.readString(FOLDER.resolve(Ledger.KEY));
    Ledger ledger = json.readValue(leases, Ledger.class);
    sim.around.withIpv6.addAll(sim.around.nodes.keySet());
    sim.pools.put(
        "lan",
        new Pool(
            "lan",
            ledger.spec(),
            false,
            Optional.empty(),
            Optional.of(PoolConfig.read(text)),
            ledger));
    sim.service("web", "dualStack=Require key=k").service("dns", "key=k ports=53/UDP");
    sim.service("db", "address=192.0.2.205 local=db");
  }

  @Test
  void configurationIsReadWhole() {
    assertThat(sim.config("lan").text()).isEqualTo(text);
  }

  /** The released agent and operator ignore other keys and lines, so neither sees a change. */
  @Test
  void upgradeOnlyAddsToIt() throws IOException {
    // When
    sim.settle();

    // Then
    PoolConfig now = sim.config("lan");
    assertThat(now.with(NodeStates.NONE).text().replaceFirst(" ranges=\\S+", "")).isEqualTo(text);
    assertThat(sim.pools.get("lan").ledger()).isEqualTo(json.readValue(leases, Ledger.class));
    JsonNode written = json.valueToTree(sim.pools.get("lan").ledger());
    for (String path : List.of("/leases", "/freed", "/spec/addresses")) {
      assertThat(written.at(path)).isEqualTo(json.readTree(leases).at(path));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.128/25, '2001:db8::/64'", "192.0.2.20-192.0.2.99"})
  void addressesKeepTheirRouterIdsWhenTheRangeGrowsOrIsReplaced(String addresses) {
    // Given
    PoolConfig old = sim.config("lan");

    // When
    sim.pool("lan", "addresses: [%s]".formatted(addresses)).settle();

    // Then
    assertThat(Stream.of("web", "dns", "db").map(sim::address))
        .containsExactly("192.0.2.201, 2001:db8::200", "192.0.2.201", "192.0.2.205");
    assertThat(sim.capacity("lan").problem()).isEmpty();
    assertThat(sim.config("lan").uses())
        .isEqualTo(old.uses())
        .allMatch(
            use -> sim.config("lan").instance(use.address()).equals(old.instance(use.address())));
  }
}
