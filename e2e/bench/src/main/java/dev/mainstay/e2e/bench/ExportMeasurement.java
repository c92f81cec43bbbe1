package dev.mainstay.e2e.bench;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.ExportSection;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures {@code restore export} with backups of 100 MB and 1 GB. */
record ExportMeasurement(KubeadmCluster cluster, BackupGuide guide, BenchFiles files) {
  private static final Duration LIMIT = Duration.ofMinutes(15);
  private static final String SCRIPTS = "e2e/bench/src/main/resources/export/";
  private static final String DIRECTORY = "/var/lib/bench-export";
  private static final int RUNS = 3;

  /** The namespace, and what namespaces.sh creates in it. */
  private static final int OBJECTS = 101;

  void run() {
    var _ = script(cluster.liveControlPlaneNode(), "namespaces.sh");
    Backup backup = guide.takeNow();
    LabNode node = cluster.node(backup.node());
    cluster
        .kubectl("delete", "namespace", "shop", "filler", "--wait=false")
        .orThrow("deleting the namespaces");
    List<ExportSection.Row> rows = new ArrayList<>();
    for (int megabytes : List.of(100, 1000)) {
      System.out.printf("filling a copy of %s to %d MB%n", backup.name(), megabytes);
      String bytes =
          script(node, "grow.sh", DIRECTORY, backup.name(), String.valueOf(megabytes * 1_000_000L));
      List<ExportSection.Run> runs = new ArrayList<>();
      for (int i = 1; i <= RUNS; i++) {
        runs.add(export(node, backup));
        System.out.printf("export %d/%d: %s%n", i, RUNS, runs.getLast());
      }
      rows.add(new ExportSection.Row(Long.parseLong(bytes), runs));
      System.out.println(files.report(List.of(ExportSection.table(rows, Machine.now()))));
    }
    cluster.exec(node, "rm", "-r", DIRECTORY).orThrow("removing " + DIRECTORY);
  }

  private ExportSection.Run export(LabNode node, Backup backup) {
    String output = script(node, "measure.sh", DIRECTORY, backup.name());
    var run = ExportSection.Run.parse(output);
    if (run.files() < OBJECTS) {
      throw new LabException("the export lacks some of the " + OBJECTS + " objects:\n" + output);
    }
    return run;
  }

  private String script(LabNode node, String name, String... arguments) {
    cluster.copy(node, Checkout.root().resolve(SCRIPTS + name), "/root");
    var command = new ArrayList<>(List.of("bash", "/root/" + name));
    command.addAll(List.of(arguments));
    return cluster.exec(node, LIMIT, command.toArray(String[]::new)).orThrow(name);
  }
}
