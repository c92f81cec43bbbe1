package dev.mainstay.operator.agent.rules;

import static dev.mainstay.operator.agent.rules.LookBuilder.ADDRESS;
import static dev.mainstay.operator.agent.rules.LookBuilder.VIP;
import static dev.mainstay.operator.agent.rules.LookBuilder.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.rules.Action.Remove;
import dev.mainstay.operator.agent.rules.Selection.Leftovers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the agent finds out what kube-vip does, and what it does about a dead one. */
class KubeVipWatchTest {
  private static final String TEXT =
      """
      # mainstay endpoint=main node=cp-1 generation=7
      # mainstay takeover seconds=23.8
      # mainstay instance address=192.0.2.100/32 interface=eth0 network=0
      """;

  private static final String ROUTED =
      """
      # mainstay endpoint=main node=cp-1 generation=7
      # mainstay takeover seconds=9.0
      # mainstay instance address=203.0.113.5/32 interface=lo network=0
      """;

  private final KubeVipWatch watch = new KubeVipWatch();

  @ParameterizedTest(name = "address here: {0}, kube-vip answers: {1}")
  @CsvSource({
    "true, true, MASTER",
    "true, false, MASTER",
    "false, true, BACKUP",
    "false, false, FAULT"
  })
  void stateFollowsFromKernelAndKubeVip(boolean here, boolean answers, String state) {
    // When
    look(0, here, answers);

    // Then
    assertThat(watch.states().get(ADDRESS).name()).isEqualTo(state);
  }

  @ParameterizedTest(name = "{0}, up: {1}, with {2}")
  @CsvSource({
    "eth0, true, 192.0.2.11/32 192.0.2.100/32, MASTER",
    "eth0, false, 192.0.2.11/24 192.0.2.100/32, FAULT",
    "eth0, false, 192.0.2.11/24, FAULT",
    "eth0, true, 192.0.2.100/32, FAULT",
    "eth1, true, 198.51.100.11/24, FAULT"
  })
  void nodeWithoutTheNetworkIsInFault(String nic, boolean up, String addresses, String state) {
    // Given
    var link = new Link(nic, up, false, null, List.of(addresses.split(" ", -1)));

    // When
    watch.look(KeepalivedText.parse(TEXT), List.of(link), 0, n -> true, Optional::empty, "now");

    // Then
    assertThat(watch.states().get(ADDRESS).name()).isEqualTo(state);
  }

  /** Until another node can have the Lease, this one is the only one that serves the address. */
  @Test
  void addressOfSilentKubeVipIsRemovedWhenAnotherNodeCanHaveTheLease() {
    // Given
    look(1000, true, true);

    // Then
    assertThat(watch.next(look(24_000, true, false), ":ms0")).isEmpty();
    assertThat(watch.next(look(25_000, true, false), ":ms0"))
        .containsExactly(
            new Remove(new Leftovers(List.of(VIP), ":ms0"), "kube-vip does not answer any more"));
  }

  @Test
  void timeOfStateIsThatOfItsChange() {
    // Given
    look(0, false, true);
    String since = watch.states().get(ADDRESS).since();

    // When
    look(5000, false, true);

    // Then
    assertThat(watch.states().get(ADDRESS).since()).isEqualTo(since);
  }

  @ParameterizedTest(name = "address here: {0}, why it is not announced: {1}")
  @CsvSource({
    "true, '', MASTER",
    "true, NO_BGP_SESSION, NO_BGP_SESSION",
    "true, FAULT, FAULT",
    "false, '', FAULT"
  })
  void nodeWithRoutedAddressAnnouncesIt(boolean here, String withheld, String state) {
    // Given
    Look look = routed(here, ROUTED);

    // When
    announce(look, 0, withheld);

    // Then
    assertThat(watch.states().get("203.0.113.5").name()).isEqualTo(state);
  }

  /** kube-vip leaves them behind. */
  @Test
  void routedAddressIsRemovedWhenConfigurationLosesIt() {
    // Given
    Look before = routed(true, ROUTED);
    announce(before, 0, "");
    assertThat(watch.next(before, ":ms0")).isEmpty();

    // When
    Look after = routed(true, ROUTED.replace("203.0.113.5", "203.0.113.6"));
    announce(after, 1000, "");

    // Then
    assertThat(watch.next(after, ":ms0"))
        .contains(
            new Remove(
                new Leftovers(List.of(new Vip("203.0.113.5/32", "lo")), ":ms0"),
                "spec.virtualIPs does not have it any more"));
  }

  /** kube-vip adds it only when it starts. */
  @Test
  void missingRoutedAddressIsAddedAgain() {
    // Given
    Look look = routed(false, ROUTED);

    // When
    announce(look, 0, "");

    // Then
    assertThat(watch.next(look, ":ms0"))
        .contains(new Action.Lend("203.0.113.5/32", Integer.MAX_VALUE));
  }

  private void announce(Look look, long millis, String withheld) {
    watch.look(
        look.active(),
        look.links(),
        millis,
        network -> true,
        () -> Optional.of(withheld).filter(state -> !state.isEmpty()),
        "now");
  }

  private static Look routed(boolean here, String text) {
    LookBuilder builder = at(0).text(text);
    return (here ? builder.has("lo", "203.0.113.5/32") : builder).look();
  }

  private Look look(long millis, boolean here, boolean answers) {
    LookBuilder builder = at(millis).text(TEXT);
    Look look = (here ? builder.has("eth0", VIP.cidr()) : builder).look();
    watch.look(look.active(), look.links(), millis, n -> answers, Optional::empty, "at " + millis);
    return look;
  }
}
