package dev.mainstay.e2e.reports;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code support/bug-report.sh} on a node. */
@RequiresDocker
@Tag("whole")
class BugReportE2E {
  private KubeadmCluster cluster;
  private LabNode node;

  /** In clear text and in Base64. */
  private List<String> tokens;

  @BeforeEach
  void copyScript() throws IOException {
    cluster = SharedCluster.settled().cluster();
    node = cluster.nodes().getFirst();
    String script = Files.readString(Checkout.root().resolve("support/bug-report.sh"));
    cluster.write(node, "/root/bug-report.sh", script);
    tokens =
        Stream.of("mainstay-status-token", "mainstay-health-check")
            .map(name -> cluster.kubectl("get", "secret", name, "-n", Mainstay.NAMESPACE, "-ojson"))
            .map(secret -> secret.json("get secret").at("/data/token").asText())
            .flatMap(text -> Stream.of(text, new String(Base64.getDecoder().decode(text), UTF_8)))
            .toList();
  }

  @Test
  void describesTheWholeClusterWhileTheApiWorks() {
    // When
    String report = report();

    // Then
    assertThat(sections(report, "ControlPlaneEndpoint"))
        .singleElement()
        .asString()
        .contains("holder");
    assertThat(sections(report, "EtcdTopology")).singleElement().asString().contains("quorum");
    assertThat(sections(report, "Events of ControlPlaneEndpoint"))
        .singleElement()
        .asString()
        .contains("controlplaneendpoint/main");
    assertThat(sections(report, "HTTP endpoints on the node of"))
        .hasSize(3)
        .allSatisfy(BugReportE2E::assertPages);
    assertThat(sections(report, "logs of")).hasSize(12).anyMatch(log -> log.contains("Keepalived"));
    assertThat(report).doesNotContain(tokens);
  }

  @Test
  void describesTheNodeWhileTheApiIsDown() {
    // Given
    cluster.nodes().forEach(cluster.faults()::stopApiServer);
    try {
      // When
      String report = report();

      // Then
      assertThat(sections(report, "API")).singleElement().asString().contains("(incomplete");
      assertThat(sections(report, "HTTP endpoints of this node"))
          .singleElement()
          .satisfies(BugReportE2E::assertPages);
      assertThat(sections(report, "/var/log/pods")).anyMatch(log -> log.contains("Keepalived"));
      assertThat(report).doesNotContain(tokens);
    } finally {
      cluster.nodes().forEach(cluster.faults()::startApiServer);
    }
  }

  /** As through ssh and sudo: the script is the shell's input, and no kubeconfig is set. */
  private String report() {
    return cluster
        .exec(node, LONG, "sh", "-c", "env -u KUBECONFIG bash </root/bug-report.sh")
        .orThrow("bug-report.sh");
  }

  private static Stream<String> sections(String report, String title) {
    return Stream.of(report.split("\n===== ", -1)).filter(section -> section.startsWith(title));
  }

  private static void assertPages(String section) {
    assertThat(section).contains("VIRTUAL IP").containsPattern("--- 9444/status\nHTTP/1.. 200");
  }
}
