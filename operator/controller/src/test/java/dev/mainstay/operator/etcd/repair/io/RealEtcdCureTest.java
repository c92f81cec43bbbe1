package dev.mainstay.operator.etcd.repair.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.RealEtcd;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * One replica cures three real members. {@link NoSpaceRecoveryTest} has the faults and the other
 * replicas.
 */
@Timeout(400)
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class RealEtcdCureTest {
  private static final Duration LONG = Duration.ofMinutes(3);

  @Test
  void fullDatabaseTakesWritesAgainAndKeepsItsData(@TempDir Path folder) throws Exception {
    var registry = new SimpleMeterRegistry();
    try (var etcd = new RealEtcd(folder, 3, "--quota-backend-bytes=" + (8 << 20));
        var watches = EtcdSamples.watches(_ -> etcd.client(), registry, folder)) {
      // Given
      URI member = etcd.urls.getFirst();
      String value = "x".repeat(1_000_000);
      Files.writeString(folder.resolve("value"), value);
      await()
          .atMost(LONG)
          .until(
              () ->
                  !etcd.etcdctl(member, "put key <value") && etcd.log().contains("space exceeded"));

      // When
      watches.update(
          List.of(
              new MonitorConfig(
                  EtcdSamples.targets(2379, List.of(), etcd.urls),
                  "secret",
                  1,
                  true,
                  false,
                  List.of(),
                  null,
                  null,
                  RepairStatus.EMPTY,
                  Map.of(),
                  false,
                  null,
                  false,
                  null)));

      // Then
      await()
          .atMost(LONG)
          .untilAsserted(
              () ->
                  assertThat(watches.journal().complete("main", null).actions())
                      .anyMatch(line -> line.result() != Result.Running));
      assertThat(watches.journal().complete("main", null).actions())
          .singleElement()
          .extracting(Repair::message)
          .asString()
          .contains("NOSPACE recovery succeeded");
      await()
          .atMost(LONG)
          .until(
              () ->
                  etcd.etcdctl(member, "put other value")
                      && etcd.etcdctl(member, "get key --print-value-only >read"));
      assertThat(folder.resolve("read")).hasContent(value);
    }
  }
}
