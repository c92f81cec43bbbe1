package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.endpoint.SnapshotBuilder.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.endpoint.observe.DrainExchange.Answer;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.EndpointTargets;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.status.NodeTraffic;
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
    observer.watch(List.of(new EndpointTargets("main", List.of(), 1, 1, Map.of(), Map.of(), 0)));
    observer.onChange(reconciles::add);
  }

  @Test
  void agentsGetNoPageBeforeThePermitIsKnown() {
    assertThat(traffic.page(Set.of())).isEmpty();

    traffic.permit(Optional.of("cp-2"));

    assertThat(traffic.page(Set.of("cp-3")).flatMap(LeavingNodes::parse))
        .contains(new LeavingNodes(Set.of("cp-2"), Set.of(), Set.of("cp-3")));
  }

  @Test
  void answerCountsOnlyForItsPermit() {
    traffic.permit(Optional.of("cp-2"));
    left("cp-2", NOW);
    assertThat(traffic.progress("cp-2").hasLeft()).isTrue();
    assertThat(traffic.progress("cp-3").hasLeft()).isFalse();

    traffic.permit(Optional.of("cp-3"));
    left("cp-2", NOW);

    assertThat(traffic.progress("cp-3").hasLeft()).isFalse();
  }

  @Test
  void oldAnswerDoesNotCountAndStartsAReconcile() {
    traffic.permit(Optional.of("cp-2"));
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

  private void left(String node, Instant at) {
    observer.drains().put("main", node, new Answer(NodeTraffic.Progress.LEFT, at));
  }
}
