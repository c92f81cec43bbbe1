package dev.mainstay.operator.agent.addresses;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.ConfigBuilder.vrrp;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.loadBalancer;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.node.ConfigBuilder;
import dev.mainstay.operator.agent.node.SnapshotBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * When a holder announces its address again after a network failure. The e2e tests check how other
 * hosts react.
 */
class ReannouncementTest {
  private static final ConfigBuilder BOTH =
      keepalived(vrrp("2001:db8::100", "eth0", 254), vrrp("192.0.2.100", "eth0", 254));

  @ParameterizedTest(name = "{0} with {1} API servers, {2}: {3} announcements")
  @CsvSource({
    "MASTER, 3 3 3, '', 0",
    "MASTER, 3 1 1 1, '', 0",
    "MASTER, 3 1 1 3 3 3, '', 1",
    "MASTER, 3 1 2 3 3, '', 2",
    "MASTER, 3 0 0 1, '', 1",
    "MASTER, 1 3 3, '', 1",
    "MASTER, 3 silent silent 3 3, '', 0",
    "BACKUP, 3 1 3, '', 0",
    "FAULT, 3 1 3, '', 0",
    "MASTER, 3 1 3, keepalived is not running, 0"
  })
  void holderAnnouncesAddressWhenApiServerIsReachableAgain(
      String state, String rounds, String fault, int announcements) {
    // Given
    var reannouncement = new Reannouncement();

    // When
    List<Action> actions = new ArrayList<>();
    for (String round : rounds.split(" ", -1)) {
      var balancer =
          round.equals("silent")
              ? loadBalancer(false, 0)
              : loadBalancer(true, Integer.parseInt(round));
      SnapshotBuilder snapshot = at(0).with(BOTH).state(state).loadBalancers(balancer);
      actions.addAll(reannouncement.next(snapshot.observe(), fault));
    }

    // Then
    assertThat(actions.stream().filter(Announce.class::isInstance))
        .containsExactlyElementsOf(
            Collections.nCopies(
                    announcements,
                    List.of(
                        new Announce(ip("2001:db8::100"), "eth0"), new Announce(ADDRESS, "eth0")))
                .stream()
                .flatMap(List::stream)
                .toList());
  }
}
