package dev.mainstay.operator.endpoint.plan;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Hold;
import dev.mainstay.operator.status.Verdict.Reject;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Allocation.Instance;
import dev.mainstay.operator.vrrp.plan.SlotAllocator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllocationCheckTest {
  private static final Leftovers NONE = new Leftovers("mainstay-system", Map.of());
  private static final Map<Integer, String> ALL_FREE = Map.of(9450, "");

  @ParameterizedTest(name = "slots {0} given, port {1} in use: slot {2}")
  @CsvSource({"'', 0, 0", "0, 0, 1", "0, 9453, 2", "'', 9449, 1", "1, 9440, 2", "01234567, 0, -1"})
  void newEndpointGetsTheLowestFreeSlot(String given, int port, int slot) {
    // Given
    Map<Integer, String> tried = port == 0 ? ALL_FREE : Map.of(port, "cp-2", 9450, "");

    // When
    Allocation allocation = numbers(null, given, Map.of(), NONE).slots().allocation(tried);

    // Then
    assertThat(allocation).isEqualTo(new Allocation(slot, Map.of()));
  }

  @ParameterizedTest(name = "lost slot 1, slots {0} given: slot {1}")
  @CsvSource({"0, 1", "01, 2"})
  void lostSlotIsUsedAgainUnlessAnotherEndpointHasIt(String given, int slot) {
    // Given
    Optional<Allocation> lost = Optional.of(allocation(1, VIP));

    // When
    Allocation allocation =
        new SlotAllocator(Optional.empty(), lost, given(given)).allocation(ALL_FREE);

    // Then
    assertThat(allocation.slot()).isEqualTo(slot);
  }

  @Test
  void onlyPortsOfFreeSlotsAreTriedAndOnlyForNewEndpoint() {
    assertThat(numbers(null, "0234567", Map.of(), NONE).slots().portsToTry())
        .containsExactly(9450, 9451, 9452, 9453, 9454, 9455, 9456, 9457, 9458, 9459);
    assertThat(numbers(allocation(0, VIP), "1", Map.of(), NONE).slots().portsToTry()).isEmpty();
  }

  @ParameterizedTest(name = "has {0}, another is damaged {1}, ports tried {2}: {3}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          HAS,     DAMAGED, TRIED, VERDICT
          nothing, false,   true,  Allow
          nothing, false,   false, CheckingAddress
          nothing, true,    true,  NumbersUnknown
          all,     true,    false, Allow
          all,     false,   false, Allow
          another, false,   false, Allow
          another, true,    false, NumbersUnknown
          """)
  void onlyEndpointThatNeedsNewNumbersWaits(
      String has, boolean damaged, boolean tried, String verdict) {
    // Given
    Allocation own =
        switch (has) {
          case "nothing" -> null;
          case "all" -> allocation(1, VIP);
          default -> allocation(1, ip("192.0.2.99"));
        };
    AllocationCheck numbers =
        numbers(own, "0", damaged ? Map.of("b", "it is damaged") : Map.of(), NONE);

    // When
    Verdict decided = numbers.mayBeGiven(List.of(VIP), tried ? ALL_FREE : Map.of());

    // Then
    assertThat(decided instanceof Hold h ? h.reason().text() : "Allow").isEqualTo(verdict);
  }

  @Test
  void messageNamesDamagedEndpointAndRemedy() {
    // Given
    Map<String, String> damaged =
        Map.of("b", "annotation x of ConfigMap mainstay-b-vip is damaged");
    var deleted = new Leftovers("mainstay-system", Map.of("b", Set.of()));

    // Then
    assertThat(message(numbers(null, "0", damaged, NONE)))
        .contains(
            "ControlPlaneEndpoint b has: annotation x of ConfigMap mainstay-b-vip is damaged",
            "kubectl -n mainstay-system delete configmap mainstay-b-vip");
    assertThat(message(numbers(null, "0", damaged, deleted)))
        .contains("delete ds,cm -l 'mainstay.dev/endpoint in (b)'");
  }

  @Test
  void messageNamesEveryUserWhenAllSlotsAreInUse() {
    // Given
    var leftovers = new Leftovers("mainstay-system", Map.of("e0", Set.of(), "e3", Set.of()));
    AllocationCheck numbers = numbers(null, "0123456", Map.of(), leftovers);

    // When
    Verdict verdict = numbers.mayBeGiven(List.of(VIP), Map.of(9513, "cp-2", 9510, ""));

    // Then
    assertThat(verdict).isInstanceOf(Reject.class);
    assertThat(((Reject) verdict).message())
        .contains(
            "by ControlPlaneEndpoint e1, e2, e4, e5, e6;",
            "by another program on port 9513 of node cp-2;",
            "by what the deleted ControlPlaneEndpoint e0, e3 left behind",
            "kubectl -n mainstay-system delete ds,cm -l 'mainstay.dev/endpoint in (e0,e3)'")
        .doesNotContain("9510");
  }

  private static String message(AllocationCheck numbers) {
    return ((Hold) numbers.mayBeGiven(List.of(VIP), ALL_FREE)).message();
  }

  /** {@code slots}: slots of the other endpoints, one digit for each. */
  private static AllocationCheck numbers(
      @Nullable Allocation own, String slots, Map<String, String> damaged, Leftovers leftovers) {
    return new AllocationCheck(
        "main",
        new SlotAllocator(Optional.ofNullable(own), Optional.empty(), given(slots)),
        damaged,
        leftovers);
  }

  private static Map<String, Allocation> given(String slots) {
    Map<String, Allocation> given = new TreeMap<>();
    slots
        .chars()
        .map(c -> c - '0')
        .forEach(slot -> given.put("e" + slot, allocation(slot, ip("192.0.2." + slot))));
    return given;
  }

  private static Allocation allocation(int slot, IpAddress address) {
    return new Allocation(slot, Map.of(address, new Instance(51 + slot, Map.of())));
  }
}
