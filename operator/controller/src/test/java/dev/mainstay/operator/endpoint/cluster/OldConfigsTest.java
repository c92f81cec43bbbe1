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
          config("lb-4", "lb", 4));

  @Test
  void keepsNamedConfigsAndNewestUnnamedOfLoadBalancers() {
    assertThat(OldConfigs.unnamed(CONFIGS, Set.of("lb-1"))).containsExactly("lb-2", "lb-3");
    assertThat(OldConfigs.unnamed(CONFIGS, Set.of("lb-4"))).containsExactly("lb-1", "lb-2");
    assertThat(OldConfigs.unnamed(CONFIGS, Set.of("lb-1", "lb-2", "lb-3", "lb-4"))).isEmpty();
  }

  private static Config config(String name, String kind, int day) {
    return new Config(name, kind, Instant.EPOCH.plusSeconds(day));
  }
}
