package dev.mainstay.operator.etcd;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.monitor.EtcdMonitors;
import dev.mainstay.operator.etcd.monitor.MonitorDependencies;
import dev.mainstay.operator.etcd.monitor.StateFile;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.Round;
import dev.mainstay.operator.etcd.recovery.io.RecoveryFileWriter;
import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryNotes;
import dev.mainstay.operator.etcd.repair.io.RepairJournal;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.Layout;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Objects of the package etcd, with the usual values for all that a test does not name. */
public final class EtcdSamples {
  public static final ObjectMapper JSON = new ObjectMapper().registerModule(new JavaTimeModule());

  private EtcdSamples() {}

  /** A node with one address, in no zone, and not cordoned. */
  public static NodeFact node(String name, String address, boolean ready) {
    return new NodeFact(name, address, ready, "", List.of(address), false);
  }

  /** A voter that has started, on the usual ports. */
  public static Member voter(long id, String name, String host) {
    return member(id, name, host, false, true);
  }

  /** Until it has started, etcd knows neither its name nor its client URL. */
  public static Member member(long id, String name, String host, boolean learner, boolean started) {
    String server = "https://" + (host.contains(":") ? "[" + host + "]" : host);
    List<String> clients = started ? List.of(server + ":2379") : List.of();
    List<String> peers = List.of(server + ":2380");
    return new Member(id, started ? name : "", learner, peers, clients);
  }

  /** A round without zones, metrics and other nodes. */
  public static Round round(
      Instant time, List<NodeFact> nodes, boolean apiReachable, List<Answer> answers) {
    return round(time, nodes, List.of(), apiReachable, answers, Performance.NONE);
  }

  public static Round round(
      Instant time,
      List<NodeFact> nodes,
      List<NodeFact> others,
      boolean apiReachable,
      List<Answer> answers,
      Performance pages) {
    return new Round(
        time, nodes, apiReachable, answers, Map.of(), "", pages, others, false, null, null);
  }

  /** Without {@code endpoints}, the etcd is that of kubeadm. It should survive one failure. */
  public static EtcdTargets targets(int port, List<NodeFact> nodes, List<URI> endpoints) {
    return targets("main", port, nodes, 1, endpoints, 0);
  }

  public static EtcdTargets targets(
      String name,
      int port,
      List<NodeFact> nodes,
      int tolerance,
      List<URI> endpoints,
      int members) {
    Layout layout = endpoints.isEmpty() ? Layout.KUBEADM : Layout.OTHER;
    return new EtcdTargets(
        name, port, nodes, true, tolerance, endpoints, Map.of(), members, false, false, List.of(),
        layout, 0, List.of(), false);
  }

  /** On the usual port. {@code election}: the timeout in the spec, or 0. */
  public static EtcdTargets targets(
      List<NodeFact> nodes,
      List<NodeFact> others,
      boolean api,
      List<URI> urls,
      Layout layout,
      int election,
      boolean backupRuns) {
    return new EtcdTargets(
        "main",
        2379,
        nodes,
        api,
        1,
        urls,
        Map.of(),
        0,
        false,
        false,
        others,
        layout,
        election,
        List.of(),
        backupRuns);
  }

  /** Probes an external etcd each second, and expects no fault tolerance of it. */
  public static MonitorConfig watch(String name, List<URI> endpoints, String secret) {
    return new MonitorConfig(
        targets(name, 2379, List.of(), 0, endpoints, 0),
        secret,
        1,
        false,
        false,
        List.of(),
        null,
        null,
        null,
        Map.of(),
        false,
        null,
        false,
        null);
  }

  /**
   * Those of a replica on cp-1, which reaches an API server and writes no files but those of a
   * cure.
   */
  public static EtcdMonitors watches(
      Function<MonitorConfig, EtcdClient> clients, MeterRegistry registry, Path folder) {
    return new EtcdMonitors(
        new MonitorDependencies(
            clients,
            MetricsDetour.NONE,
            () -> true,
            Clock.systemUTC(),
            System::nanoTime,
            Duration.ofMinutes(3),
            "cp-1",
            registry,
            AddressSurvival.NO_ADDRESS,
            () -> ComponentHealth.NONE,
            new StateFile(folder, JSON, save -> {}),
            new RecoveryFileWriter(folder, save -> {}),
            9430,
            new RepairJournal(registry),
            new NoSpaceRecoveryNotes(folder, JSON, _ -> Optional.empty()),
            true));
  }
}
