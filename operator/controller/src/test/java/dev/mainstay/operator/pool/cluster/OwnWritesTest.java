package dev.mainstay.operator.pool.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.Services;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnWritesTest {
  private final OwnWrites<Service> writes = new OwnWrites<>();

  @ParameterizedTest
  @CsvSource({"1, 3", "2, 3", "3, 3", "4, 4"})
  void ownWriteCountsUntilTheCacheHasItOrSomethingNewer(int cached, int newest) {
    // Given
    writes.add(service("web", 1), service("web", 2));
    writes.add(service("web", 2), service("web", 3));

    // Then
    assertThat(writes.over(List.of(service("web", cached))))
        .containsExactly(service("web", newest));
  }

  @Test
  void deletedObjectIsForgotten() {
    // Given
    writes.add(service("web", 1), service("web", 2));

    // Then
    assertThat(writes.over(List.of())).isEmpty();
    assertThat(writes.over(List.of(service("web", 1)))).containsExactly(service("web", 1));
  }

  @Test
  void oldestComesFirstAndThenTheNameDecides() {
    // Given
    Service oldest = service("z", 1);
    oldest.getMetadata().setCreationTimestamp("2025-01-01T00:00:00Z");

    // Then
    assertThat(writes.over(List.of(service("b", 1), oldest, service("a", 1))))
        .containsExactly(oldest, service("a", 1), service("b", 1));
  }

  private static Service service(String name, int version) {
    Service service = Services.of(name, "");
    service.getMetadata().setResourceVersion(String.valueOf(version));
    service.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z");
    return service;
  }
}
