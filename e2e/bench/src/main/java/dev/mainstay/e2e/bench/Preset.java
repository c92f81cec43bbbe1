package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.ClientsSection;
import dev.mainstay.e2e.bench.result.FailoverSection;
import dev.mainstay.e2e.bench.result.FaultTable;
import dev.mainstay.e2e.bench.result.Ipv6Section;
import dev.mainstay.e2e.bench.result.MaintenanceSection;
import dev.mainstay.e2e.bench.result.NodeChangesSection;
import dev.mainstay.e2e.bench.result.PartialFailuresSection;
import dev.mainstay.e2e.bench.result.PreferLocalSection;
import dev.mainstay.e2e.bench.result.RowKey;
import dev.mainstay.e2e.bench.result.Table;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The default number of runs for each row. */
public enum Preset {
  /** For {@code make bench}: Mainstay with the profile of the sample, in half an hour. */
  QUICK,
  /** For {@code make bench-failover}: all systems, in several hours. */
  FAILOVER,
  /** For {@code make bench-clients}: real clients with Mainstay and two competitors. */
  CLIENTS,
  /** For {@code make bench-maintenance}: planned work with the same three systems. */
  MAINTENANCE,
  /** Real clients with the algorithm PreferLocal. */
  PREFER_LOCAL,
  /**
   * For {@code make bench-partial-failures}: one node has a partial failure, with Mainstay and
   * kube-vip.
   */
  PARTIAL_FAILURES;

  /** Returns the name of the file with the runs. */
  public String file() {
    return switch (this) {
      case QUICK, FAILOVER -> BenchFiles.FAILOVER;
      case CLIENTS -> BenchFiles.CLIENTS;
      case MAINTENANCE -> BenchFiles.MAINTENANCE;
      case PREFER_LOCAL -> BenchFiles.PREFER_LOCAL;
      case PARTIAL_FAILURES -> BenchFiles.PARTIAL_FAILURES;
    };
  }

  List<Table> tables(FaultTable runs) {
    return switch (this) {
      case QUICK, FAILOVER -> List.of(FailoverSection.table(runs));
      case CLIENTS ->
          List.of(
              ClientsSection.table(runs.withIpv6(false)), Ipv6Section.table(runs.withIpv6(true)));
      case MAINTENANCE -> List.of(MaintenanceSection.table(runs), NodeChangesSection.table(runs));
      case PREFER_LOCAL -> List.of(PreferLocalSection.table(runs));
      case PARTIAL_FAILURES ->
          List.of(PartialFailuresSection.table(runs), PartialFailuresSection.slowLeader(runs));
    };
  }

  String configuration(MeasuredSystem system) {
    return switch (this) {
      case QUICK, FAILOVER, PREFER_LOCAL, PARTIAL_FAILURES -> system.configuration();
      case CLIENTS -> system.configurationForPods();
      case MAINTENANCE -> system.configurationForDrains();
    };
  }

  public SortedMap<RowKey, Integer> runs() {
    SortedMap<RowKey, Integer> runs = new TreeMap<>();
    for (RowKey key : RowKey.all()) {
      int wanted = runs(key);
      if (wanted > 0) {
        runs.put(key, wanted);
      }
    }
    return runs;
  }

  private int runs(RowKey key) {
    return switch (this) {
      case QUICK -> key.system() == MeasuredSystem.MAINSTAY_BALANCED ? quick(key.scenario()) : 0;
      case FAILOVER -> failover(key);
      case CLIENTS -> clients(key);
      case MAINTENANCE -> maintenance(key);
      case PREFER_LOCAL -> PreferLocalSection.ROW.equals(key) ? PreferLocalSection.RUNS : 0;
      case PARTIAL_FAILURES -> partialFailures(key);
    };
  }

  /** A profile only sets VRRP timers. If no address moves, measuring one profile is enough. */
  private static int failover(RowKey key) {
    if (key.scenario().onlyWithClients()
        || key.scenario().nodeHalfWorks()
        || key.system().onlyWithClients()
        || (key.system() == MeasuredSystem.MAINSTAY_FAST && !key.scenario().dependsOnProfile())) {
      return 0;
    }
    return key.system().competitor() ? 5 : 10;
  }

  private static int clients(RowKey key) {
    if (key.system().withIpv6()) {
      return 5;
    }
    if (!key.scenario().withClients() || !MeasuredSystem.WITH_CLIENTS.contains(key.system())) {
      return 0;
    }
    return key.system().competitor() ? ClientsSection.RUNS : 10;
  }

  private static int maintenance(RowKey key) {
    Scenario scenario = key.scenario();
    if (!MeasuredSystem.WITH_CLIENTS.contains(key.system())
        || !(scenario.drains() || scenario == Scenario.ETCD_STOP)) {
      return 0;
    }
    // A competitor has nothing that could hold a drain back, so one run shows it.
    if (scenario == Scenario.THREE_DRAINS || scenario == Scenario.UNSAFE_DRAIN) {
      return key.system().competitor() ? 1 : 3;
    }
    return scenario == Scenario.NODE_CHANGES ? 3 : 5;
  }

  private static int partialFailures(RowKey key) {
    if (!key.scenario().nodeHalfWorks()) {
      return 0;
    }
    return key.system().competitor() ? 1 : 3;
  }

  private static int quick(Scenario scenario) {
    return switch (scenario) {
      case NODE_KILL -> 10;
      case API_SERVER_KILL, HAPROXY_KILL, KEEPALIVED_KILL -> 5;
      case SWITCHOVER, ROLLOUT -> 3;
      case UPGRADE, OTHER_NODE_KILL, ETCD_STOP -> 0;
      case REBOOT, DRAINED_RESTART, THREE_DRAINS, UNSAFE_DRAIN, NODE_CHANGES -> 0;
      case DEAF_HOLDER, DEAF_STANDBY, FIREWALL, LOST_PEERS, SMALL_MTU, HEAVY_LOSS, SLOW_LEADER -> 0;
    };
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Optional<Preset> find(String label) {
    return Arrays.stream(values()).filter(p -> p.label().equals(label)).findFirst();
  }

  static String labels() {
    return Arrays.stream(values()).map(Preset::label).collect(Collectors.joining(", "));
  }
}
