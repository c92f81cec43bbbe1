package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.K3sImage;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.Network;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.k3s.K3sContainer;
import org.testcontainers.utility.MountableFile;

/** One real k3s server with embedded etcd, the chart with its defaults, and the two samples. */
@Tag("whole")
class K3sInstallationE2E {
  private static final String NODE = "server-1";

  @TempDir Path folder;

  @Test
  void bothSamplesBecomeReady() throws IOException {
    // The container has a network of its own, so that the virtual IP is free.
    try (Network network = Network.newNetwork();
        K3sContainer k3s = K3sImage.containerOrSkip(getClass())) {
      // Given
      start(k3s, network);
      loadImage(k3s);
      installChart(k3s);

      // When
      apply(k3s, Checkout.sample("endpoint.yaml").replace("172.30.0.100", freeAddress(k3s)));
      apply(k3s, Checkout.sample("etcd.yaml"));

      // Then
      assertThat(awaitReady(k3s, "controlplaneendpoint").path("holder").asText()).isEqualTo(NODE);
      assertThat(awaitReady(k3s, "etcdtopology").at("/members/0/node").asText()).isEqualTo(NODE);
    }
  }

  /** The command replaces the module's, so it repeats the name that the kubeconfig uses. */
  private static void start(K3sContainer k3s, Network network) {
    k3s.withNetwork(network)
        .withCommand(
            "server",
            "--cluster-init",
            "--node-name=" + NODE,
            "--tls-san=" + k3s.getHost(),
            "--disable=traefik,servicelb,metrics-server,local-storage")
        .withStartupTimeout(LONG)
        .start();
  }

  private void loadImage(K3sContainer k3s) throws IOException {
    Path archive = folder.resolve("image.tar");
    try (InputStream image = k3s.getDockerClient().saveImageCmd(Mainstay.IMAGE).exec()) {
      Files.copy(image, archive);
    }
    k3s.copyFileToContainer(MountableFile.forHostPath(archive), "/tmp/image.tar");
    run(k3s, "ctr", "--namespace", "k8s.io", "images", "import", "/tmp/image.tar");
  }

  private void installChart(K3sContainer k3s) throws IOException {
    var install =
        new Helm(Checkout.root().resolve("helm/mainstay"))
            .install()
            .withName("mainstay")
            .withNamespace(Mainstay.NAMESPACE)
            .createNamespace()
            .withKubeConfig(
                Files.writeString(folder.resolve("kubeconfig"), k3s.getKubeConfigYaml()));
    dev.mainstay.e2e.Helm.image(Mainstay.IMAGE).forEach(install::set);
    install.call();
    run(
        k3s,
        "kubectl",
        "wait",
        "--for=condition=Established",
        "--timeout=1m",
        "crd/controlplaneendpoints.mainstay.dev",
        "crd/etcdtopologies.mainstay.dev");
  }

  private static String freeAddress(K3sContainer k3s) {
    var networks = k3s.getContainerInfo().getNetworkSettings().getNetworks();
    return networks.values().iterator().next().getIpAddress().replaceAll("\\d+$", "100");
  }

  private static void apply(K3sContainer k3s, String yaml) {
    k3s.copyFileToContainer(Transferable.of(yaml), "/tmp/sample.yaml");
    run(k3s, "kubectl", "apply", "-f", "/tmp/sample.yaml");
  }

  private static JsonNode awaitReady(K3sContainer k3s, String kind) {
    return Waiting.untilSeen(
        kind + " main is Ready",
        LONG,
        Duration.ofSeconds(2),
        () ->
            Serialization.unmarshal(
                    run(k3s, "kubectl", "get", kind, "main", "-ojson"), JsonNode.class)
                .path("status"),
        status -> Conditions.find(status, "Ready").path("status").asText().equals("True"));
  }

  private static String run(K3sContainer k3s, String... command) {
    String line = String.join(" ", command);
    try {
      ExecResult result = k3s.execInContainer(command);
      if (result.getExitCode() != 0) {
        throw new LabException(line + " failed: " + result.getStderr());
      }
      return result.getStdout();
    } catch (IOException e) {
      throw new LabException("cannot run " + line, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted in " + line, e);
    }
  }
}
