package dev.mainstay.operator.pool.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolPageTest {
  private final SimulatedPools sim =
      new SimulatedPools().pool("lan", "addresses: [192.0.2.200]").service("web", "").settle();

  /** The status still names n1. */
  @ParameterizedTest
  @CsvSource({
    "BACKUP, HOLDS,  n2,        true",
    "HOLDS,  HOLDS,  n1 AND n2, false",
    "NO_POD, NO_POD, NO HOLDER, false"
  })
  void holdersComeFromTheNodes(State first, State second, String text, boolean good) {
    // When
    sim.around.states.putAll(Map.of("n1", first, "n2", second));
    PoolPage.Row row = page("lan").rows().getFirst();

    // Then
    assertThat(row.holderText()).isEqualTo(text);
    assertThat(row.good()).isEqualTo(good);
  }

  @Test
  void holderIsNotKnownIfNoNodeAnswers() {
    // When
    sim.around.silent.addAll(sim.around.nodes.keySet());

    // Then
    assertThat(page("lan").text()).containsPattern("192.0.2.200 +lan +not known +shop/web");
  }

  @Test
  void endpointTellsTheHolderOfItsAddress() {
    // When
    sim.around.serveVirtualIp("192.0.2.100");
    sim.pool("api", "controlPlaneEndpoint: main").service("web", "pool=api").settle();

    // Then
    assertThat(page("api").text()).containsPattern("192.0.2.100 +api +n3 +shop/web");
    assertThat(page("lan").text()).isEmpty();
  }

  private PoolPage page(String name) {
    var pool = new AddressPool();
    pool.setMetadata(new ObjectMetaBuilder().withName(name).build());
    pool.setSpec(sim.pools.get(name).spec());
    pool.setStatus(sim.status(name));
    var reports = sim.capacity(name).nodes().reports().values();
    return new PoolPage(PoolPage.rows(pool, reports, _ -> Optional.of(List.of("n3"))).toList());
  }
}
