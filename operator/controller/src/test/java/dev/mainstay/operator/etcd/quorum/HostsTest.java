package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finds the Node of a member that does not answer. */
class HostsTest {
  private static final List<NodeFact> SELECTED =
      List.of(
          node("cp-1", "192.0.2.1", "2001:db8::1", "203.0.113.9"),
          node("cp-2", "192.0.2.2", "cp-2.example", "203.0.113.9"),
          node("cp-2-0a1b2c3d", "192.0.2.3"));
  private static final List<NodeFact> OTHERS = List.of(node("w-1", "192.0.2.4", "198.51.100.4"));

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # name of the member, host in its URLs, its node
          etcd1,                192.0.2.1,        cp-1
          etcd1,                [2001:db8::1],    cp-1
          etcd2,                cp-2.example,     cp-2
          etcd4,                198.51.100.4,     w-1
          cp-1,                 10.0.0.1,         cp-1
          cp-1-0a1b2c3d,        10.0.0.1,         cp-1
          w-1-0a1b2c3d,         10.0.0.1,         w-1
          cp-2-0a1b2c3d,        10.0.0.1,         cp-2-0a1b2c3d
          cp-1,                 192.0.2.4,        w-1
          cp-2,                 203.0.113.9,      cp-2
          cp-10,                10.0.0.1,
          cp-1-events,          10.0.0.1,
          '',                   10.0.0.1,
          """)
  void memberIsMatchedByAnyAddressAndThenByName(String name, String host, @Nullable String node) {
    // Given
    var member = new Member(1, name, false, List.of("https://" + host + ":2380"), List.of());
    var list = new MemberView(0xC1, 2, List.of(member));
    var answer = new Answer("10.0.0.2", null, null, list, null, "");
    var round =
        EtcdSamples.round(
            SimulatedEtcd.START, SELECTED, OTHERS, true, List.of(answer), Performance.NONE);

    // When
    Assessment seen = Assessor.assess(round, Assessment.NOTHING, id -> false);

    // Then
    assertThat(seen.findings().getFirst().node()).isEqualTo(node);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # member,      node,        URL
          192.0.2.1,     192.0.2.1,   https://127.0.0.1:2379
          [2001:db8::1], 2001:db8::1, https://[::1]:2379
          [2001:db8::1], 192.0.2.1,   https://[::1]:2379
          cp-1.example,  192.0.2.1,   https://127.0.0.1:2379
          cp-1.example,  2001:db8::1, https://[::1]:2379
          """)
  void loopbackHasTheFamilyOfTheMember(String host, String node, String url) {
    // Given
    var member = new Member(1, "cp-1", false, List.of("https://" + host + ":2380"), List.of());

    // When, Then
    assertThat(Hosts.localUrl(member, List.of(EtcdSamples.node("cp-1", node, true)), 2379))
        .isEqualTo(url);
  }

  private static NodeFact node(String name, String... addresses) {
    return new NodeFact(name, addresses[0], true, "", List.of(addresses), false);
  }
}
