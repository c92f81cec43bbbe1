package dev.mainstay.e2e.rollout;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Stranger;
import dev.mainstay.e2e.support.SharedCluster;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody added the virtual IP to two nodes by hand before the resource was created. */
@RequiresDocker
@Tag("whole")
class AdoptionE2E {
  private static final String NAME = "adopted";

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private String address;
  private List<LabNode> both;

  @BeforeEach
  void addAddressToTwoNodes() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    address = cluster.virtualIp(5);
    both = cluster.nodes().subList(0, 2);
    // We use the prefix length of the subnet, as people often do.
    both.forEach(node -> ip("add", node));
  }

  @AfterEach
  void clean() {
    mainstay.delete(NAME);
    both.forEach(node -> ip("del", node));
  }

  @Test
  void addressOnTwoNodesEndsOnOne() {
    // When
    apply();

    // Then
    mainstay.awaitEndpoint(
        NAME, "it is ready", LONG, e -> Conditions.status(e, "Ready").equals("True"));
    assertThat(cluster.kernelHolders(address, cluster.nodes()))
        .hasSize(1)
        .isSubsetOf(both.stream().map(LabNode::name).toList());
  }

  @Test
  void addressThatAForeignHostHasAsWellIsRefused() {
    try (Stranger stranger = cluster.stranger(address)) {
      // When
      apply();

      // Then
      mainstay.awaitEndpoint(
          NAME,
          "it is Stalled and names a node and the foreign host",
          LONG,
          e ->
              Conditions.find(e, "Stalled")
                  .filter(c -> c.status().equals("True"))
                  .filter(c -> both.stream().anyMatch(node -> c.message().contains(node.name())))
                  .filter(c -> c.message().contains("hardware address"))
                  .isPresent());
      assertThat(cluster.kernelHolders(stranger.address(), cluster.nodes())).hasSize(2);
    }
  }

  private void apply() {
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: %s}
        spec: {deletionPolicy: Delete, virtualIPs: [{address: %s}]}
        """
            .formatted(NAME, address));
  }

  /** Ignores errors, because the address may already be deleted. */
  private void ip(String verb, LabNode node) {
    var _ = cluster.exec(node, "ip", "address", verb, address + "/24", "dev", "eth0");
  }
}
