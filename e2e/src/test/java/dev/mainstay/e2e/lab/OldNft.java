package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import java.time.Duration;
import java.util.List;

/** Debian 12's nft, for nodes that have a newer one. */
public final class OldNft {
  private OldNft() {}

  /** Runs {@code nft list ruleset} in the node's network namespace. */
  public static ExecResult ruleset(LabNode node) {
    String id =
        LabDocker.client()
            .createContainerCmd("mainstay/lab-old-nft:dev")
            .withCmd("sleep", "120")
            .withHostConfig(
                HostConfig.newHostConfig()
                    .withNetworkMode("container:" + node.containerId())
                    .withCapAdd(Capability.NET_ADMIN))
            .exec()
            .getId();
    try {
      LabDocker.client().startContainerCmd(id).exec();
      return LabDocker.exec(
          id, Duration.ofMinutes(1), List.of("/opt/old-nft/nft", "list", "ruleset"));
    } finally {
      LabDocker.remove(id);
    }
  }
}
