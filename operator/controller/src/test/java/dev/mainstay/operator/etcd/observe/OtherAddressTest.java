package dev.mainstay.operator.etcd.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.quorum.TopologyViewUpdater;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The members listen on other addresses than those of their Nodes. The replica runs on cp-1. */
class OtherAddressTest {
  private static final long CLUSTER = 0xC1;

  private final List<NodeFact> nodes = new ArrayList<>();
  private final List<Member> members = new ArrayList<>();
  private final Map<String, Integer> listening = new HashMap<>();
  private final Set<String> dropped = new HashSet<>();
  private List<URI> endpoints = List.of();
  private List<Answer> answers = List.of();
  private TopologyView view = TopologyView.INITIAL;
  private Instant now = SimulatedEtcd.START;

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # second address of the Node, address of etcd, its loopback
          cp-%d.example,                198.51.100.%d,   127.0.0.1
          2001:db8::%d,                 2001:db8::%d,    ::1
          """)
  void membersAreFoundThroughLoopback(String second, String advertised, String loopback) {
    // Given
    cluster(second, advertised, loopback);

    // When
    rounds(5);

    // Then
    assertThat(view.state()).isEqualTo(State.Healthy);
    assertThat(view.findings())
        .extracting(MemberResult::node)
        .containsExactly("cp-1", "cp-2", "cp-3");
    assertThat(asked())
        .containsExactly(advertised.formatted(1), advertised.formatted(2), advertised.formatted(3));
  }

  @Test
  void ipv6MembersOfDualStackNodesAreFoundWhileTheOwnOneIsDown() {
    // Given
    cluster("2001:db8::%d", "2001:db8::%d", "::1");
    listening.values().removeIf(id -> id == 1);

    // When
    rounds(5);

    // Then
    assertThat(view.latest().quorate()).isTrue();
    assertThat(view.findings())
        .extracting(MemberResult::node)
        .containsExactly("cp-1", "cp-2", "cp-3");
  }

  @Test
  void loopbackIsNotAskedWhileMembersAnswerAtTheirNodes() {
    // Given
    cluster("cp-%d.example", "192.0.2.%d", "127.0.0.1");

    for (int round = 0; round < 3; round++) {
      // When
      rounds(1);

      // Then
      assertThat(asked()).containsExactly("192.0.2.1", "192.0.2.2", "192.0.2.3");
    }
  }

  @Test
  void closedPortAtTheNodesAddressSaysNothingAboutTheMember() {
    // Given
    cluster("cp-%d.example", "198.51.100.%d", "127.0.0.1");
    rounds(5);

    // When
    dropped.add("198.51.100.3");
    rounds(3);

    // Then
    assertThat(view.faultToleranceNow()).hasValue(0);
    assertThat(view.findings().getLast().message()).startsWith("no answer from 198.51.100.3");
    assertThat(view.latest().quorumDenied()).isFalse();
  }

  @Test
  void closedLoopbackPortSaysNothingAboutMembersThatAdvertiseLoopback() {
    // Given
    cluster("cp-%d.example", "192.0.2.%d", "127.0.0.1");
    members.replaceAll(
        m -> new Member(m.id(), m.name(), false, m.peerUrls(), List.of("https://127.0.0.1:2379")));
    rounds(3);

    // When
    dropped.addAll(asked());
    listening.clear();
    rounds(3);

    // Then
    assertThat(asked()).contains("127.0.0.1");
    assertThat(view.latest().quorumDenied()).isFalse();
  }

  @Test
  void etcdOfTheOwnNodeIsNotTakenForAnExternalOne() {
    // Given
    cluster("cp-%d.example", "198.51.100.%d", "127.0.0.1");
    nodes.clear();
    endpoints = List.of(URI.create("https://203.0.113.1:2379"));

    // When
    rounds(4);

    // Then
    assertThat(asked()).containsExactly("203.0.113.1");
    assertThat(view.state()).isEqualTo(State.Unknown);
  }

  private void cluster(String second, String advertised, String loopback) {
    for (int i = 1; i <= 3; i++) {
      String address = "192.0.2." + i;
      String host = advertised.formatted(i);
      String url = "https://" + (host.contains(":") ? "[" + host + "]" : host);
      nodes.add(
          new NodeFact("cp-" + i, address, true, "", List.of(second.formatted(i), address), false));
      members.add(
          new Member(
              i, "cp-" + i + "-0a1b2c3d", false, List.of(url + ":2380"), List.of(url + ":2379")));
      listening.put(host, i);
    }
    listening.put(loopback, 1);
  }

  private void rounds(int count) {
    var targets = EtcdSamples.targets(2379, nodes, endpoints);
    for (int i = 0; i < count; i++) {
      Set<String> hosts = Addresses.of(targets, view.latest().membership(), answers).keySet();
      answers = hosts.stream().map(this::answer).toList();
      now = now.plusSeconds(2);
      var round = EtcdSamples.round(now, nodes, true, answers);
      view = TopologyViewUpdater.next(view, round, SimulatedEtcd.RULES);
    }
  }

  private List<String> asked() {
    return answers.stream().map(Answer::host).toList();
  }

  private Answer answer(String host) {
    Integer id = listening.get(host);
    if (id == null || dropped.contains(host)) {
      Failure failure = dropped.contains(host) ? Failure.TIMEOUT : Failure.REFUSED;
      return new Answer(host, null, null, null, failure, failure.label());
    }
    var status =
        new MemberStatus(
            CLUSTER, id, "3.6.4", 1, 7, 100, false, List.of(), 100, MemberStatus.Space.UNKNOWN);
    return new Answer(
        host, status, ReadProof.ANSWERED, new MemberView(CLUSTER, id, members), null, "");
  }
}
