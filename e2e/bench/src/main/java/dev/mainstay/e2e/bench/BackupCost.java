package dev.mainstay.e2e.bench;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.result.BackupSection;
import dev.mainstay.e2e.clients.SteadyWrites;
import dev.mainstay.e2e.lab.Etcdctl;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Measures the CPU time of the backup pods of one interval, and the traffic of one upload. */
record BackupCost(Mainstay mainstay, BackupGuide guide, Store store) {
  private static final Duration LIMIT = Duration.ofMinutes(15);
  private static final String AWAIT_QUIET =
      """
      for ((quiet = 0; quiet < 3; quiet++)); do
        sleep 2
        [ -z "$(kubectl get pods -A -l mainstay.dev/component=backup -o name)" ] || quiet=-1
      done
      """;

  /**
   * Writes "POD MICROSECONDS" for each pod that starts, until /run/counted exists. A pod's cgroup
   * outlives its containers by a second or more, so the last reading has all of its time.
   */
  private static final String COUNT =
      NodeUsage.CGROUPS
          + """
      pods() { find $root -regextype egrep -type d -regex '.*pod[0-9a-f_-]{32,36}(.slice)?' -prune -print 2>/dev/null; }
      rm -f /run/counted
      before=$(pods)
      until [ -e /run/counted ]; do
        for pod in $(pods); do
          [[ $before != *$pod* ]] || continue
          if cpu $pod; then echo $pod $micros; fi
        done 2>/dev/null
        sleep 0.4
      done >/run/cpu 2>&1 </dev/null &
      """;

  BackupSection.Cost measure(String version, int intervals) {
    KubeadmCluster cluster = mainstay.cluster();
    List<Backup> backups = new ArrayList<>();
    List<Long> cpu = new ArrayList<>();
    String failed;
    try (var writes = new SteadyWrites(cluster, cluster.nodes().getFirst())) {
      while (cpu.size() < intervals) {
        cluster
            .nodes()
            .forEach(node -> cluster.exec(node, "bash", "-c", COUNT).orThrow("counting"));
        Backup backup = guide.takeNow();
        passInterval(backup.node());
        Map<String, Long> pods = counted();
        System.out.printf("%s: %s, CPU in ms: %s%n", version, backup, pods.values());
        backups.add(backup);
        cpu.add(pods.values().stream().mapToLong(Long::longValue).sum());
      }
      failed = writes.failures();
    }
    return new BackupSection.Cost(version, backups, cpu, saveMillis(), traffic(), failed);
  }

  /**
   * Lets the operator think that an interval has passed on the other nodes, and waits for its pods.
   */
  private void passInterval(String node) {
    KubeadmCluster cluster = mainstay.cluster();
    var status = guide.status();
    var patch = new StringJoiner(", ", "[", "]");
    for (int i = 0; i < status.nodes().size(); i++) {
      var known = status.nodes().get(i);
      if (!known.name().equals(node)) {
        patch.add(
            "{op: replace, path: /status/backup/nodes/%d/checkedTime, value: '%s'}"
                .formatted(
                    i,
                    Instant.parse(known.checkedTime())
                        .minusSeconds(60L * status.intervalMinutes())));
      }
    }
    cluster
        .kubectl(
            "patch",
            "etcdtopo",
            "main",
            "--subresource=status",
            "--type=json",
            "-p",
            patch.toString())
        .orThrow("patch");
    // A change of the status alone starts no reconcile.
    int keep = Objects.requireNonNull(mainstay.topology().getSpec().backup()).keep();
    mainstay.changeTopology("{backup: {keep: %d}}".formatted(keep == 4 ? 5 : 4));
    cluster
        .exec(cluster.nodes().getFirst(), LIMIT, "bash", "-ec", AWAIT_QUIET)
        .orThrow("waiting for the pods");
  }

  private Map<String, Long> counted() {
    KubeadmCluster cluster = mainstay.cluster();
    return cluster.nodes().stream()
        .flatMap(
            node ->
                cluster
                    .exec(node, "sh", "-c", "touch /run/counted; sleep 0.5; cat /run/cpu")
                    .stdout()
                    .lines())
        .map(line -> line.split(" ", -1))
        .collect(
            Collectors.toMap(
                words -> words[0], words -> Long.parseLong(words[1]) / 1000, Math::max));
  }

  private long saveMillis() {
    LabNode node = mainstay.cluster().others(mainstay.etcdLeader()).getFirst();
    String save =
        String.join(" ", Etcdctl.commandLine("snapshot", "save", "/var/lib/mainstay/plain.db"));
    String seconds =
        mainstay
            .cluster()
            .exec(
                node,
                LIMIT,
                "bash",
                "-ec",
                "TIMEFORMAT='%U %S'; { time "
                    + save
                    + " &>/dev/null; } 2>&1; rm /var/lib/mainstay/plain.db")
            .orThrow("etcdctl snapshot save");
    String[] times = seconds.strip().split(" ", -1);
    return Math.round(1000 * (Double.parseDouble(times[0]) + Double.parseDouble(times[1])));
  }

  /** The newest backup is sent, and read back. */
  private long traffic() {
    mainstay.changeTopology(
        "{\"backup\":{\"offsite\":{\"secretRef\":{\"name\":\"etcd-backup\"}}}}");
    mainstay.awaitEtcd("the backup was sent", LIMIT, s -> s.at("/backup/offsite").has("name"));
    var sent = Objects.requireNonNull(guide.status().offsite());
    System.out.println(sent);
    stopUploads();
    return 2 * store.bytes(sent.name());
  }

  void stopUploads() {
    mainstay.changeTopology("{\"backup\":{\"offsite\":null}}");
    mainstay.awaitEtcd(
        "nothing is sent",
        LIMIT,
        s -> !s.path("backup").has("offsite") && !s.path("backup").has("runningOn"));
  }
}
