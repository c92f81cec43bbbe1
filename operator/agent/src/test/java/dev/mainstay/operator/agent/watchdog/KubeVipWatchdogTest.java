package dev.mainstay.operator.agent.watchdog;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.ConfigBuilder.kubeVip;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.AddressSelection.Leftovers;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.node.ConfigBuilder;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.SnapshotBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the agent finds out what kube-vip does, and what it does about a dead one. */
class KubeVipWatchdogTest {
  private static final ConfigBuilder BY_ARP = kubeVip("192.0.2.100", "eth0");
  private static final ConfigBuilder ROUTED = kubeVip("203.0.113.5", "lo");

  private final KubeVipWatchdog watch = new KubeVipWatchdog();

  @ParameterizedTest(name = "address here: {0}, kube-vip answers: {1}")
  @CsvSource({
    "true, true, MASTER",
    "true, false, MASTER",
    "false, true, BACKUP",
    "false, false, FAULT"
  })
  void stateFollowsFromKernelAndKubeVip(boolean here, boolean answers, String state) {
    // When
    observe(0, here, answers);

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
    var link = new Link(nic, up, false, null, prefixes(addresses.split(" ", -1)));

    // When
    watch.observe(BY_ARP.config(), List.of(link), 0, n -> true, Optional::empty, "now");

    // Then
    assertThat(watch.states().get(ADDRESS).name()).isEqualTo(state);
  }

  /** Until another node can have the Lease, this one is the only one that serves the address. */
  @Test
  void addressOfSilentKubeVipIsRemovedWhenAnotherNodeCanHaveTheLease() {
    // Given
    observe(1000, true, true);

    // Then
    assertThat(watch.next(observe(23_000, true, false), ":ms0", _ -> Verdict.TAKEN)).isEmpty();
    assertThat(watch.next(observe(25_000, true, false), ":ms0", _ -> Verdict.VACANT)).isEmpty();
    assertThat(watch.next(observe(25_000, true, false), ":ms0", _ -> Verdict.TAKEN))
        .containsExactly(
            new Remove(
                new Leftovers(BY_ARP.config().vips(), ":ms0"), "kube-vip no longer responds"));
  }

  @Test
  void timeOfStateIsThatOfItsChange() {
    // Given
    observe(0, false, true);
    String since = watch.states().get(ADDRESS).since();

    // When
    observe(5000, false, true);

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
    NodeSnapshot snapshot = routed(here, ROUTED);

    // When
    announce(snapshot, 0, withheld);

    // Then
    assertThat(watch.states().get(ip("203.0.113.5")).name()).isEqualTo(state);
  }

  /** kube-vip leaves them behind. */
  @Test
  void routedAddressIsRemovedWhenConfigurationLosesIt() {
    // Given
    NodeSnapshot before = routed(true, ROUTED);
    announce(before, 0, "");
    assertThat(watch.next(before, ":ms0", _ -> Verdict.TAKEN)).isEmpty();

    // When
    NodeSnapshot after = routed(true, kubeVip("203.0.113.6", "lo"));
    announce(after, 1000, "");

    // Then
    assertThat(watch.next(after, ":ms0", _ -> Verdict.TAKEN))
        .contains(
            new Remove(
                new Leftovers(ROUTED.config().vips(), ":ms0"),
                "it was removed from spec.virtualIPs"));
  }

  /** kube-vip adds it only when it starts. */
  @Test
  void missingRoutedAddressIsAddedAgain() {
    // Given
    NodeSnapshot snapshot = routed(false, ROUTED);

    // When
    announce(snapshot, 0, "");

    // Then
    assertThat(watch.next(snapshot, ":ms0", _ -> Verdict.TAKEN))
        .contains(new Action.Lend(ip("203.0.113.5"), Integer.MAX_VALUE));
  }

  private void announce(NodeSnapshot snapshot, long millis, String withheld) {
    watch.observe(
        snapshot.active(),
        snapshot.links(),
        millis,
        network -> true,
        () -> Optional.of(withheld).filter(state -> !state.isEmpty()),
        "now");
  }

  private static NodeSnapshot routed(boolean here, ConfigBuilder config) {
    SnapshotBuilder builder = at(0).with(config);
    return (here ? builder.has("lo", "203.0.113.5/32") : builder).observe();
  }

  private NodeSnapshot observe(long millis, boolean here, boolean answers) {
    SnapshotBuilder builder = at(millis).with(BY_ARP);
    NodeSnapshot snapshot = (here ? builder.has("eth0", "192.0.2.100/32") : builder).observe();
    watch.observe(
        snapshot.active(), snapshot.links(), millis, n -> answers, Optional::empty, "at " + millis);
    return snapshot;
  }
}
