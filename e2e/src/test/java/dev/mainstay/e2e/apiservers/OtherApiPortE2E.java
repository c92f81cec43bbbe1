package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.RequiresDocker;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The API servers use port 7443, so port 6443 of the virtual IP belongs to HAProxy alone. */
@RequiresDocker
@Tag("whole")
class OtherApiPortE2E {
  private static final String NAME = "port7443";

  @AfterEach
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void endpointServesPort6443WhereTheApiServersUseAnother() {
    // Given
    KubeadmCluster cluster =
        KubeadmCluster.named(NAME)
            .controlPlaneNodes(1)
            .apiPort(7443)
            .images(Mainstay.IMAGES)
            .start();
    Mainstay mainstay = Mainstay.install(cluster);

    // When
    cluster.apply(mainstay.endpointSample());

    // Then
    mainstay.awaitEndpoint("it is ready", LONG, e -> Conditions.status(e, "Ready").equals("True"));
    try (OutageProbe probe = OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT).start()) {
      assertThat(probe.awaitQuiet(Duration.ofSeconds(2), Duration.ofSeconds(20))).isTrue();
    }
    assertThat(cluster.exec(cluster.node("cp-1"), "nft", "list", "tables").stdout())
        .as("nothing is redirected")
        .doesNotContain("mainstay_");
  }
}
