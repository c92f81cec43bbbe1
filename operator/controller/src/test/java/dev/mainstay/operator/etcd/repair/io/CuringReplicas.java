package dev.mainstay.operator.etcd.repair.io;

import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.TestTime;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The cures of three replicas, with their files and pages. Each takes one step a second. */
final class CuringReplicas {
  static final List<String> NODES = List.of("cp-1", "cp-2", "cp-3");

  final FullEtcd etcd = new FullEtcd();
  final TestTime time = new TestTime(Instant.parse("2026-01-01T10:00:00Z"));
  final List<Member> members =
      new ArrayList<>(etcd.localMembers(etcd.url(1), Duration.ZERO).members());
  @Nullable RepairStatus repairs = RepairStatus.EMPTY;
  boolean paused;
  boolean onlyMoves;
  boolean maintenance = true;
  boolean apiReachable = true;
  int clusters = 1;
  long measuredQuota;

  private final Path folder;
  private final Map<String, Running> running = new TreeMap<>();

  private record Running(NoSpaceRecoveryRunner runner, NoSpaceRecoveryRunner.Dependencies with) {}

  CuringReplicas(Path folder) {
    this.folder = folder;
    NODES.forEach(this::restart);
  }

  void restart(String node) {
    Path state = folder.resolve(node);
    var registry = new SimpleMeterRegistry();
    var with =
        new NoSpaceRecoveryRunner.Dependencies(
            _ -> etcd,
            () -> apiReachable,
            time,
            time::nanos,
            node,
            new RepairJournal(registry),
            new NoSpaceRecoveryNotes(state, EtcdSamples.JSON, this::page),
            maintenance);
    running.put(node, new Running(new NoSpaceRecoveryRunner(this::watch, this::calls, with), with));
  }

  void kill(String node) {
    running.remove(node);
  }

  void deleteResource() {
    running.values().forEach(replica -> replica.runner().close());
  }

  Path stopFile(String node) throws IOException {
    return Files.createDirectories(folder.resolve(node)).resolve("stop-cure");
  }

  void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      running.values().forEach(replica -> replica.runner().step(etcd));
      time.pass(Duration.ofSeconds(1));
    }
  }

  List<String> pages() {
    return running.values().stream().map(replica -> replica.runner().progress()).toList();
  }

  /** The lines that the replicas will write into the status. */
  List<Repair> lines() {
    return running.values().stream()
        .flatMap(replica -> replica.with().journal().complete("main", null).actions().stream())
        .toList();
  }

  private Optional<String> page(String node) {
    return Optional.ofNullable(running.get(node))
        .map(replica -> EtcdSamples.JSON.valueToTree(replica.with().cures().page()).toString());
  }

  private MonitorConfig watch() {
    return new MonitorConfig(
        EtcdSamples.targets(2379, List.of(), List.of()),
        "",
        2,
        true,
        paused,
        List.of(),
        null,
        null,
        repairs,
        NODES.stream().collect(Collectors.toMap(node -> node, node -> node)),
        onlyMoves,
        null,
        false,
        null);
  }

  private NoSpaceRecoveryCalls calls(EtcdClient client) {
    return new NoSpaceRecoveryCalls(
        client,
        clusters,
        members.stream()
            .map(m -> new NoSpaceRecoveryCalls.Target(m, m.name(), etcd.url(m.id()), measuredQuota))
            .toList());
  }
}
