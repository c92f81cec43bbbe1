package dev.mainstay.operator.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressSetTest {
  @Test
  void wholeIpv6SubnetIsNeverListed() {
    // When
    AddressSet set =
        AddressSet.of(IpPrefix.of("fd00::11/64")).minus(AddressSet.read(List.of("fd00::1")));

    // Then
    assertThat(set.entries()).containsExactly("fd00::", "fd00::2-fd00::ffff:ffff:ffff:ffff");
    assertThat(set.size()).isEqualTo(Integer.MAX_VALUE);
    assertThat(set.stream().limit(3).map(IpAddress::toString))
        .containsExactly("fd00::", "fd00::2", "fd00::3");
  }

  /** The numbers of the two families are equal here. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void agreesWithASetOfSingleAddresses(int seed) {
    var random = new Random(seed);
    AddressSet set = AddressSet.EMPTY;
    Set<IpAddress> model = new LinkedHashSet<>();
    for (int step = 0; step < 60; step++) {
      // Given
      AddressSet other = AddressSet.EMPTY;
      List<IpAddress> singles = new ArrayList<>();
      for (int i = random.nextInt(4); i > 0; i--) {
        String prefix = random.nextBoolean() ? "192.0.2." : "::192.0.2.";
        int first = random.nextInt(20);
        int last = random.nextInt(24);
        other =
            other.plus(AddressSet.range(IpAddress.of(prefix + first), IpAddress.of(prefix + last)));
        IntStream.rangeClosed(first, last)
            .forEach(host -> singles.add(IpAddress.of(prefix + host)));
      }

      // When
      switch (random.nextInt(6)) {
        case 0 -> {
          set = set.within(other);
          model.retainAll(singles);
        }
        case 1, 2 -> {
          set = set.minus(other);
          model.removeAll(singles);
        }
        default -> {
          set = set.plus(other);
          model.addAll(singles);
        }
      }

      // Then
      assertThat(set).containsExactlyElementsOf(model).isEqualTo(AddressSet.read(set.entries()));
      assertThat(set.size()).isEqualTo(model.size());
      assertThat(singles.stream().map(set::contains))
          .isEqualTo(singles.stream().map(model::contains).toList());
    }
  }
}
