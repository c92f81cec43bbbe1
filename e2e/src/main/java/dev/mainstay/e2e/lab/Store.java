package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.model.HostConfig;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/** An S3 server that checks signatures, on the nodes' network. It is removed with the cluster. */
public final class Store {
  private static final String IMAGE = "mainstay/lab-store:dev";
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final String containerId;
  private final String address;

  private Store(String containerId, String address) {
    this.containerId = containerId;
    this.address = address;
  }

  /** Starts it with an empty bucket. */
  public static Store start(KubeadmCluster cluster) {
    String address = cluster.subnet().address(62);
    String network = NodeContainers.networkName(cluster.name());
    String id =
        LabDocker.client()
            .createContainerCmd(IMAGE)
            .withName(network + "-store")
            .withEntrypoint(
                "sh",
                "-c",
                "mkdir -p /data/backups && exec versitygw -a lab -s lab-secret -p :7070 posix /data")
            .withIpv4Address(address)
            .withLabels(NodeContainers.ownerLabels(cluster.name(), false))
            .withHostConfig(HostConfig.newHostConfig().withNetworkMode(network))
            .exec()
            .getId();
    LabDocker.client().startContainerCmd(id).exec();
    return new Store(id, address);
  }

  /** A line for a shell that sets the variables of {@code docs/backup.md}. */
  public String variables() {
    return "export ENDPOINT=http://%s:7070 BUCKET=backups ACCESS_KEY=lab SECRET_KEY=lab-secret\n"
        .formatted(address);
  }

  /** Returns the keys of all objects. */
  public List<String> objects() {
    return LabDocker.exec(
            containerId,
            LIMIT,
            List.of("find", "/data/backups", "-name", "*.age", "-printf", "%P\\n"))
        .orThrow("listing the bucket")
        .lines()
        .toList();
  }

  /** Whether the topology main has sent the backup of this name. */
  public boolean has(String backup) {
    return objects().stream().anyMatch(key -> key.startsWith("main/" + backup + "_"));
  }

  /** The size of the object with this backup of the topology main. */
  public long bytes(String backup) {
    var find = List.of("find", "/data/backups/main", "-name", backup + "_*", "-printf", "%s");
    return Long.parseLong(LabDocker.exec(containerId, LIMIT, find).orThrow("find").strip());
  }

  /** Gives a node the programs age and age-keygen. */
  public void installAge(LabNode node) {
    for (String program : List.of("/usr/local/bin/age", "/usr/local/bin/age-keygen")) {
      try (InputStream tar =
          LabDocker.client().copyArchiveFromContainerCmd(containerId, program).exec()) {
        LabDocker.client()
            .copyArchiveToContainerCmd(node.containerId())
            .withRemotePath("/usr/local/bin")
            .withTarInputStream(tar)
            .exec();
      } catch (IOException e) {
        throw new LabException("cannot copy " + program + " to " + node.name(), e);
      }
    }
  }

  /** From now on it accepts connections, and answers nothing. */
  public void freeze() {
    LabDocker.client().pauseContainerCmd(containerId).exec();
  }

  public void unfreeze() {
    LabDocker.client().unpauseContainerCmd(containerId).exec();
  }
}
