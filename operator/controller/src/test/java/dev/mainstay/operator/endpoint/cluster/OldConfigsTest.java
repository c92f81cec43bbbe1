package dev.mainstay.operator.endpoint.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.cluster.OldConfigs.Config;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OldConfigsTest {
  private static final List<Config> CONFIGS =
      List.of(
          config("lb-1", "lb", 1),
          config("lb-2", "lb", 2),
          config("lb-3", "lb", 3),
          config("lb-4", "lb", 4),
          config("status-1", "status", 1));

  @Test
  void keepsNamedConfigsAndNewestUnnamedOfLoadBalancers() {
    assertThat(OldConfigs.unnamed(CONFIGS, Set.of("lb-1", "status-1")))
        .containsExactly("lb-2", "lb-3");
    assertThat(OldConfigs.unnamed(CONFIGS, Set.of("lb-4", "status-1")))
        .containsExactly("lb-1", "lb-2");
    assertThat(OldConfigs.unnamed(CONFIGS, Set.of("lb-1", "lb-2", "lb-3", "lb-4", "status-1")))
        .isEmpty();
  }

  /** A pod from before the node agent serves its status until it is replaced. */
  @Test
  void formerStatusServerIsDeletedWithItsLastPod() {
    assertThat(OldConfigs.unnamed(CONFIGS, Set.of("lb-4"))).contains("status-1");
  }

  private static Config config(String name, String kind, int day) {
    return new Config(name, kind, Instant.EPOCH.plusSeconds(day));
  }
}
