package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport.Nic;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SteadyInterfacesTest {
  private static final List<Nic> WHOLE = nics("192.0.2.11/24");
  private static final List<Nic> WITHOUT_ADDRESS = List.of();
  private static final List<Nic> MOVED = nics("192.0.2.99/24");

  @Test
  void firstReportCountsAtOnce() {
    assertThat(after(WHOLE).steady()).isEqualTo(WHOLE);
  }

  @Test
  void addressThatIsAwayForSecondsChangesNothing() {
    assertThat(after(WHOLE, WITHOUT_ADDRESS, WITHOUT_ADDRESS).steady()).isEqualTo(WHOLE);
    assertThat(after(WHOLE, WITHOUT_ADDRESS, WHOLE).steady()).isEqualTo(WHOLE);
  }

  @Test
  void changeCountsWhenItLasts() {
    // Given
    SteadyInterfaces before = after(WHOLE, MOVED, WITHOUT_ADDRESS);

    // When
    SteadyInterfaces almost = next(before, SteadyInterfaces.ENOUGH - 1, MOVED);

    // Then
    assertThat(almost.steady()).isEqualTo(WHOLE);
    assertThat(almost.next(MOVED).steady()).isEqualTo(MOVED);
  }

  @Test
  void virtualIpIsSeenAtOnceAndDisturbsNoChange() {
    // Given
    List<Nic> holding = nics("192.0.2.11/24", "192.0.2.100/32");
    List<Nic> movedHolding = nics("192.0.2.99/24", "192.0.2.100/32");

    // Then
    assertThat(after(WHOLE, holding).steady()).isEqualTo(holding);
    assertThat(next(after(WHOLE, MOVED), SteadyInterfaces.ENOUGH - 1, movedHolding).steady())
        .isEqualTo(movedHolding);
  }

  @SafeVarargs
  private static SteadyInterfaces after(List<Nic>... reports) {
    return Stream.of(reports).reduce(SteadyInterfaces.NONE, SteadyInterfaces::next, (a, b) -> b);
  }

  private static SteadyInterfaces next(SteadyInterfaces before, int times, List<Nic> report) {
    return Collections.nCopies(times, report).stream()
        .reduce(before, SteadyInterfaces::next, (a, b) -> b);
  }

  @Test
  void addressThatIsTentativeAfterALinkFlapChangesNothing() {
    // Given
    List<Nic> stable = List.of(new Nic("eth0", null, prefixes("192.0.2.11/24", "fd00::11/64")));
    var tentative =
        new Nic("eth0", null, stable.getFirst().addresses(), List.of(IpAddress.of("fd00::11")));

    // When
    SteadyInterfaces after = SteadyInterfaces.NONE.next(stable).next(List.of(tentative));

    // Then
    assertThat(after.steady()).isEqualTo(stable);
  }

  private static List<Nic> nics(String... addresses) {
    return List.of(new Nic("eth0", null, prefixes(addresses)));
  }
}
