package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.Impairment;
import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.result.WriteTimes;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Measures how long writes take a minute after the disk of etcd's leader has become slow. */
record SlowLeaderMeasurement(Installation installation, KubeadmCluster cluster) {
  private static final Duration SYNC = Duration.ofMillis(400);
  private static final Duration AFTER = Duration.ofSeconds(60);
  private static final int WRITES = 18;
  private static final int OPEN_CONNECTIONS = 6;

  FaultRun take() {
    Instant began = Instant.now();
    installation.prepareSlowLeader();
    SSLContext admin = cluster.adminTls();
    List<TimedWriter> open =
        Stream.generate(() -> new TimedWriter(admin, installation.address()))
            .limit(OPEN_CONNECTIONS)
            .toList();
    try {
      var _ = measure(admin, open); // connects, and warms this JVM up
      WriteTimes.Sample usual = measure(admin, open);
      if (usual.onNew().contains(TimedWriter.TIMEOUT.toMillis())) {
        throw new LabException("writes fail without any fault");
      }
      LabNode leader = new EtcdLeader(cluster).node();
      Instant struck = Instant.now();
      try (var _ = Impairment.slowDisks(cluster, List.of(leader), SYNC)) {
        // The client closes a connection that is idle for 30 s.
        for (int i = 0; Instant.now().isBefore(struck.plus(AFTER)); i++) {
          var _ = open.get(i % open.size()).write();
          Waiting.sleep(Duration.ofMillis(250));
        }
        return FaultRun.ofTimes(
            struck,
            new WriteTimes(usual, measure(admin, open)),
            Duration.between(began, Instant.now()));
      }
    } finally {
      open.forEach(TimedWriter::close);
    }
  }

  private WriteTimes.Sample measure(SSLContext admin, List<TimedWriter> open) {
    List<Long> onNew = new ArrayList<>();
    List<Long> onOpen = new ArrayList<>();
    for (int i = 0; i < WRITES; i++) {
      try (var writer = new TimedWriter(admin, installation.address())) {
        onNew.add(writer.write());
      }
      onOpen.add(open.get(i % open.size()).write());
    }
    return new WriteTimes.Sample(onNew, onOpen);
  }
}
