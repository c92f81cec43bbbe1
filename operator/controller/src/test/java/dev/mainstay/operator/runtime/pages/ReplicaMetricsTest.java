package dev.mainstay.operator.runtime.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ReplicaMetricsTest {
  @Test
  void flagKeepsItsValueAfterGarbageCollection() {
    // Given
    var registry = new SimpleMeterRegistry();
    var leading = new AtomicBoolean(true);
    ReplicaMetrics.flag(
        registry, "mainstay.leader", "1 while this replica is the leader.", leading::get);

    // When
    System.gc();

    // Then
    assertThat(registry.get("mainstay.leader").gauge().value()).isOne();
  }
}
