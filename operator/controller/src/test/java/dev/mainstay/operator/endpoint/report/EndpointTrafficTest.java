package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.endpoint.SnapshotBuilder.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.endpoint.observe.DrainExchange.Answer;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.EndpointTargets;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes.Avoided;
import dev.mainstay.operator.protocol.report.LeavingNodes.Flaw;
import dev.mainstay.operator.status.NodeTraffic;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the drain guard and the agents learn from a replica. */
class EndpointTrafficTest {
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  @AutoClose private final EndpointObserver observer = EndpointSamples.observer(threads);
  private final EndpointTraffic traffic =
      new EndpointTraffic(observer, Clock.fixed(NOW, ZoneOffset.UTC));
  private final List<String> reconciles = new ArrayList<>();

  @BeforeEach
  void watch() {
    observer.watch(
        List.of(new EndpointTargets("main", List.of(), 1, 1, Map.of(), Map.of(), 0, true)));
    observer.onChange(reconciles::add);
  }

  @Test
  void agentsGetNoPageBeforeThePermitIsKnown() {
    assertThat(traffic.page(List.of(), Set.of(), Set.of())).isEmpty();

    permit("cp-2");

    assertThat(traffic.page(List.of(), Set.of("cp-3"), Set.of()).flatMap(LeavingNodes::parse))
        .contains(new LeavingNodes(Set.of("cp-2"), Set.of(), Set.of("cp-3"), Set.of()));
  }

  @Test
  void onlyEndpointsThatDetectPartialFailuresAvoidServers() {
    traffic.recorded(Optional.empty());
    observer.refuseCertificates("main", Map.of("cp-2", "has expired"));
    var on = new EndpointTargets("main", List.of(), 1, 9444, Map.of(), Map.of(), 0, true);
    var off = new EndpointTargets("other", List.of(), 1, 9454, Map.of(), Map.of(), 0, false);

    var page =
        traffic.page(List.of(on, off), Set.of(), Set.of("cp-3")).flatMap(LeavingNodes::parse);

    assertThat(page.orElseThrow().avoided())
        .containsExactlyInAnyOrder(
            new Avoided(9444, "cp-2", Flaw.CERTIFICATE), new Avoided(9444, "cp-3", Flaw.DISK));
  }

  @Test
  void answerCountsOnlyForItsPermit() {
    permit("cp-2");
    left("cp-2", NOW);
    assertThat(traffic.progress("cp-2").hasLeft()).isTrue();
    assertThat(traffic.progress("cp-3").hasLeft()).isFalse();

    permit("cp-3");
    left("cp-2", NOW);

    assertThat(traffic.progress("cp-3").hasLeft()).isFalse();
  }

  @Test
  void oldAnswerDoesNotCountAndStartsAReconcile() {
    permit("cp-2");
    left("cp-2", NOW.minus(EndpointTraffic.VALID));
    reconciles.clear();

    assertThat(traffic.progress("cp-2").hasLeft()).isFalse();
    assertThat(reconciles).containsExactly("main");
  }

  @ParameterizedTest
  @CsvSource({"MASTER MASTER, 1", "MASTER NO_BGP_SESSION, 0"})
  void drainedNodesOwnRouteDoesNotCount(String states, int announced) {
    var drain = new Drain(Optional.of("cp-1"), Set.of());

    assertThat(
            EndpointTraffic.announcedElsewhere(
                AnnouncementTest.snapshot(states).view(), drain, NOW))
        .hasSize(announced);
  }

  @Test
  void nodeThatHasReturnedMayHoldAnAddressAgain() {
    recorded("{gone: [{node: cp-1, bootID: a}]}");
    assertThat(observer.drains().current().releases("cp-1")).isTrue();

    permit("cp-3");

    assertThat(observer.drains().current()).isEqualTo(new Drain(Optional.of("cp-3"), Set.of()));
  }

  private void permit(String node) {
    recorded("{permit: {node: %s}}".formatted(node));
  }

  private void recorded(String guard) {
    traffic.recorded(
        Optional.of(new KubernetesSerialization().unmarshal("---\n" + guard, GuardStatus.class)));
  }

  private void left(String node, Instant at) {
    observer.drains().put("main", node, new Answer(NodeTraffic.Progress.LEFT, at));
  }
}
