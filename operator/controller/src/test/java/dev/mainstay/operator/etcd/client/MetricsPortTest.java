package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 and a replica run on 127.0.0.1. Member 2 is on another machine. */
class MetricsPortTest {
  private static final Duration PATIENT = Duration.ofMinutes(1);
  private static final String NODE = FakeEtcd.host(1);
  private static final String ELSEWHERE = FakeEtcd.host(2);

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private FakeMetricsPort etcd;
  private HttpServer replica;
  private MetricsPort port;

  @BeforeEach
  void start() throws IOException {
    etcd = new FakeMetricsPort(2);
    replica =
        FakeMetricsPort.serve(
            NODE,
            0,
            request -> {
              String token = request.getRequestHeaders().getFirst("Authorization");
              requests.add(request.getRequestURI() + " " + token);
              return port.excerpt();
            });
    port =
        new MetricsPort(
            etcd.port(),
            replica.getAddress().getPort(),
            () -> "secret",
            Executors.newVirtualThreadPerTaskExecutor(),
            PATIENT);
  }

  @AfterEach
  void stop() {
    port.close();
    replica.stop(0);
    etcd.close();
  }

  @Test
  void replicaOnTheNodeTellsTheSameAsTheMember() throws EtcdCallException {
    // When
    MemberMetrics shared = port.read(1, ELSEWHERE, Optional.of(NODE));

    // Then
    assertThat(requests).containsExactly("/etcd-metrics Bearer secret");
    assertThat(shared.activePeers()).containsExactly(2L);
    assertThat(shared).isEqualTo(port.read(1, NODE, Optional.empty()));
  }

  @Test
  void excerptHasOnlyNeededLines() {
    assertThat(port.excerpt().lines()).hasSizeLessThan(50).allMatch(l -> l.startsWith("etcd_"));
  }

  @Test
  void memberOnNoNodeIsAskedItself() throws EtcdCallException {
    // When
    MemberMetrics page = port.read(2, ELSEWHERE, Optional.empty());

    // Then
    assertThat(page.activePeers()).containsExactly(1L);
    assertThat(requests).isEmpty();
  }

  @Test
  void pageOfAnotherMemberIsRefused() {
    assertThatThrownBy(() -> port.read(3, ELSEWHERE, Optional.of(NODE)))
        .hasMessageContaining("/etcd-metrics: the metrics belong to another member")
        .hasMessageContaining("/metrics: the metrics belong to another member");
  }

  @Test
  void readDuringTheShutdownFailsLikeAnyOther() {
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    threads.shutdown();

    try (var late = new MetricsPort(etcd.port(), 0, () -> "secret", threads, PATIENT)) {
      assertThatThrownBy(() -> late.read(1, NODE, Optional.empty()))
          .isInstanceOf(EtcdCallException.class);
    }
  }

  @Test
  void closedPortAsksNobody() {
    port.close();

    assertThatThrownBy(() -> port.read(1, NODE, Optional.of(NODE)))
        .isInstanceOf(EtcdCallException.class);
    assertThat(requests).isEmpty();
  }
}
