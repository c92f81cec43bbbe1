package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.bench.result.IdleRow;
import dev.mainstay.e2e.bench.result.IdleRow.Taken;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.bench.result.Usage;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Measures what the containers of each node use while nothing happens. */
record IdleMeasurement(KubeadmCluster cluster, Duration settle, Duration measure) {
  private static final Duration PROGRESS = Duration.ofMinutes(1);

  List<IdleRow> take(String provider, int run, Installation installation) {
    List<LabNode> nodes = cluster.controlPlaneNodes();
    pause(provider + " settles", settle);
    LabNode holder = installation.holder();
    List<List<Usage>> before = nodes.stream().map(this::usage).toList();
    pause(provider + " is measured", measure);
    List<List<Usage>> after = nodes.stream().map(this::usage).toList();
    if (!holder.equals(installation.holder())) {
      throw new LabException("the virtual IP left " + holder.name() + " during the measurement");
    }
    var taken =
        new Taken(
            LocalDate.now(ZoneOffset.UTC).toString(),
            settle.toSeconds(),
            measure.toSeconds(),
            Machine.now());
    List<IdleRow> rows = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      LabNode node = nodes.get(i);
      String role = node.equals(holder) ? IdleRow.HOLDER : IdleRow.BACKUP;
      rows.addAll(IdleRow.of(provider, run, node.name(), role, before.get(i), after.get(i), taken));
    }
    return rows;
  }

  private List<Usage> usage(LabNode node) {
    var reader = new NodeUsage(cluster, node);
    return Stream.concat(
            reader.containers().stream(), Stream.of(reader.kubelet(), reader.endedPods()))
        .toList();
  }

  /** Waits without a request to the cluster, because a request would use CPU there. */
  private static void pause(String what, Duration time) {
    for (Duration left = time; left.isPositive(); left = left.minus(PROGRESS)) {
      System.out.printf("%s, %d s to go%n", what, left.toSeconds());
      Waiting.sleep(left.compareTo(PROGRESS) < 0 ? left : PROGRESS);
    }
  }
}
