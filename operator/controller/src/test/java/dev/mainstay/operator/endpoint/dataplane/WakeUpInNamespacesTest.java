package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Real agents, keepalived and kernels, with clients that send nothing. Only a reset can end their
 * connections. What client-go does then is shown in a cluster.
 */
class WakeUpInNamespacesTest extends ImageTestBase {
  private static final String START =
      """
      . /check/nodes.sh
      . /check/clients.sh
      start cp-1 cp-2 cp-3
      eventually has_address cp-1 && eventually redirects cp-1 || echo "cp-1 does not serve"
      """;

  @Test
  void clientsOnAFormerHolderThatLivesAreWokenToo() throws IOException {
    // When
    List<String> seen =
        run(
            directory,
            """
            connect worker 5; connect inner 5; connect cp-1 5; connect cp-2 5
            listed cp-1 15
            kill "$(cat /run/cp-1/keepalived.pid)"
            woken worker inner cp-1 cp-2
            """);

    // Then
    assertThat(seen)
        .containsExactly("worker is woken", "inner is woken", "cp-1 is woken", "cp-2 is woken");
  }

  @Test
  void endOfASplitWakesTheClientsOfTheNodeThatYields() throws IOException {
    // When
    List<String> seen =
        run(
            directory,
            """
            ip link set port1 nomaster
            eventually has_address cp-2
            connect worker 5; connect pod 5
            listed cp-2 10
            ip link set port1 master br0
            woken worker pod
            has_address cp-1 && ! has_address cp-2 && echo "cp-1 has kept the address"
            """);

    // Then
    assertThat(seen)
        .containsExactly("worker is woken", "pod is woken", "cp-1 has kept the address");
  }

  static List<String> run(Path directory, String script) throws IOException {
    return DataPlaneImage.nodes(directory, "port-of-the-api-servers", START + script);
  }
}
