package dev.mainstay.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.lab.HeldConnection;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.peers.KeepalivedFiles;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Runs the blocks of the guides for one endpoint, as a user who has set the guide's values. */
record Migration(KubeadmCluster cluster, String name, List<String> addresses, int port) {

  /**
   * Starts the old daemons as static pods. The first machine has the highest priority. People write
   * the address with and without a prefix length, so the setups differ in that.
   */
  void startDaemons(List<LabNode> machines, boolean haproxy) {
    for (LabNode machine : machines) {
      Map<String, String> files =
          KeepalivedFiles.of(
              cluster.controlPlaneNodes(),
              machine.equals(machines.getFirst()),
              String.join("\n", addresses) + (haproxy ? "/24" : ""),
              port);
      files.forEach(
          (path, text) -> {
            if (haproxy || !path.contains("haproxy")) {
              cluster.write(machine, path, text);
              cluster
                  .exec(machine, "chmod", path.endsWith(".sh") ? "755" : "644", path)
                  .orThrow("chmod");
            }
          });
    }
  }

  void run(LabNode node, String... blocks) {
    for (String block : blocks) {
      shell(node, block(block));
    }
  }

  String block(String title) {
    return new Guide(cluster).block(title).replace("172.30.0.107", cluster.virtualIp(7));
  }

  /** Another endpoint than main leaves the sample's EtcdTopology out. */
  void shell(LabNode node, String commands) {
    String values = "vips='%s' port=%d\n".formatted(String.join(" ", addresses), port);
    String own =
        name.equals("main")
            ? commands
            : commands
                .replaceAll("\\bmain\\b", name)
                .replace(
                    ">mainstay.yaml",
                    "| sed '/^---/,$d; s/name: main/name: " + name + "/' >mainstay.yaml");
    var _ =
        new Guide(cluster)
            .run(block("Your values") + values + block("Use this node's API server") + own, node);
  }

  /** Waits until one of these machines has all addresses and serves them. */
  LabNode awaitHolder(List<LabNode> machines) {
    Set<String> holders =
        Waiting.untilSeen(
            "one machine serves " + addresses,
            SharedCluster.LONG,
            Duration.ofSeconds(1),
            () ->
                addresses.stream()
                    .flatMap(a -> cluster.kernelHolders(a, machines).stream())
                    .collect(Collectors.toSet()),
            found -> found.size() == 1 && answers());
    return cluster.node(holders.iterator().next());
  }

  private boolean answers() {
    try (var connection = connect()) {
      connection.exchange("/readyz");
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private HeldConnection connect() throws IOException {
    return HeldConnection.open(addresses.getFirst(), port, Duration.ofSeconds(10));
  }

  /** Asserts what the guides promise to clients during these steps, and prints the figures. */
  void underProbe(String title, Runnable steps) {
    underProbe(title, 1, steps);
  }

  void underProbe(String title, int mostEnds, Runnable steps) {
    var done = new AtomicBoolean();
    var ends = CompletableFuture.supplyAsync(() -> countEnds(done), Thread::startVirtualThread);
    Instant began = Instant.now();
    try (OutageProbe probe =
        OutageProbe.to(addresses.getLast(), port).every(Duration.ofMillis(100)).start()) {
      steps.run();
      Waiting.sleep(Duration.ofSeconds(5));
      OutageReport seen = probe.stop();
      done.set(true);
      System.out.printf(
          "NOTE %s\t%d s\t%d of %d\t%d ms\t%d%n",
          title,
          Duration.between(began, Instant.now()).toSeconds(),
          seen.failed(),
          seen.requests(),
          seen.longestOutageMillis(),
          ends.join());
      seen.outages().forEach(System.out::println);
      assertThat(seen.longestOutageMillis())
          .as("%s", seen.outages())
          .isLessThanOrEqualTo(1000 + seen.maxLatenessMillis());
      assertThat(ends.join())
          .as("how often an open connection has ended")
          .isLessThanOrEqualTo(mostEnds);
    } finally {
      done.set(true);
    }
  }

  private int countEnds(AtomicBoolean done) {
    int ends = 0;
    while (!done.get()) {
      boolean open = false;
      try (var connection = connect()) {
        while (!done.get()) {
          connection.exchange("/version");
          open = true;
          Waiting.sleep(Duration.ofMillis(200));
        }
      } catch (IOException e) {
        if (open) {
          ends++;
          System.out.println(Instant.now() + " an open connection has ended: " + e);
        }
        Waiting.sleep(Duration.ofMillis(200));
      }
    }
    return ends;
  }
}
