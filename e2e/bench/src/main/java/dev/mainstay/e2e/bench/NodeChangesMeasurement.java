package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.NodeRotation;
import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.result.NodeChanges;
import dev.mainstay.e2e.bench.result.NodeChanges.Cost;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.clients.OpenConnections;
import dev.mainstay.e2e.clients.WriteLoad;
import dev.mainstay.e2e.clients.Writes;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Lets a fourth node join, and then replaces the three old nodes. The cluster keeps the new ones.
 *
 * @param server URL of the API for the drains
 */
record NodeChangesMeasurement(ClientsLab lab, String server) {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  FaultRun take(WriteLoad load) {
    Installation installation = lab.installation();
    List<LabNode> old = lab.cluster().controlPlaneNodes();
    var rotation =
        new NodeRotation(
            lab.cluster(),
            lab.system().images(),
            server,
            installation::installOn,
            installation::standsBy);
    try (var connections = new OpenConnections(installation.address(), installation.port())) {
      Instant began = Instant.now();
      var _ = rotation.join();
      Cost join = costSince(began, rotation, connections, load);
      var _ = rotation.replace(old);
      var changes = new NodeChanges(join, costSince(began, rotation, connections, load));
      return FaultRun.ofNodeChanges(began, changes, Duration.between(began, Instant.now()));
    }
  }

  /** First waits until everything works, because a system may react long after a change. */
  private Cost costSince(
      Instant began, NodeRotation rotation, OpenConnections connections, WriteLoad load) {
    List<Long> standbyMillis = rotation.awaitStandbys().stream().map(Duration::toMillis).toList();
    lab.installation().awaitWhole(LIMIT);
    load.awaitWorking();
    int ended = connections.ended();
    Writes writes = load.sentSince(began);
    return new Cost(standbyMillis, ended, writes.failed().size(), writes.count());
  }
}
