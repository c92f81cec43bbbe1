package dev.mainstay.operator.etcd.drain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code spec.disruption.guard} means if it is left out. */
class DefaultGuardTest {
  @ParameterizedTest
  @CsvSource({"1, , 0", "2, , 0", "3, , 3", "5, , 5", "2, true, 2", "3, false, 0"})
  void guardIsOnFromThreeVoters(int members, Boolean field, int guarded) {
    // Given
    var cluster = new DrainedCluster(members);
    cluster.guard = field;

    // When
    cluster.pass(40);

    // Then
    assertThat(cluster.objects.list()).hasSize(guarded);
    assertThat(DrainReport.isOn(cluster.topology())).isEqualTo(guarded > 0);
  }

  @Test
  void guardStaysWhenItsFieldIsRemoved() {
    // Given
    var cluster = DrainedCluster.of(3);

    // When
    cluster.guard = null;

    // Then
    assertThat(cluster.drain("cp-2", "cp-3").pass(40).drained).hasSize(1);
  }

  @Test
  void guardOfAnotherResourceIsNoFailure() {
    // Given
    var cluster = new DrainedCluster(3);
    cluster.guard = null;
    cluster.served = Optional.of("another");

    // When, Then
    assertThat(cluster.pass(10).status()).isNull();
  }

  @Test
  void drainBesideTwoVotersNamesTheWayOut() {
    assertThat(DrainedCluster.of(2).drain("cp-2").pass(10).status().message())
        .contains("guard: false");
  }
}
