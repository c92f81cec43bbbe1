package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.testcontainers.utility.DockerImageName;

/**
 * Installs and removes a chart of Mainstay with the helm program, as users do.
 *
 * @param chart folder
 * @param program name in {@code e2e/target/bin}, or else on the path
 */
public record Helm(KubeadmCluster cluster, String namespace, Path chart, String program) {
  private static final String RELEASE = "mainstay";

  /** The chart of this checkout. */
  public Helm(KubeadmCluster cluster, String namespace) {
    this(cluster, namespace, Checkout.root().resolve("helm/mainstay"));
  }

  /** With the lab's Helm 3. */
  public Helm(KubeadmCluster cluster, String namespace, Path chart) {
    this(cluster, namespace, chart, "helm");
  }

  /** Installs or upgrades the chart and waits until Helm reports that it is ready. */
  public void install(String... values) {
    var _ = upgrade(true, values);
  }

  /** Installs or upgrades the chart, and returns what Helm has printed. */
  public String upgrade(boolean wait, String... values) {
    return run(
        Duration.ofMinutes(5),
        Stream.concat(
                Stream.of(
                    "upgrade",
                    "--install",
                    RELEASE,
                    chart.toString(),
                    "--create-namespace",
                    "--reset-values", // without values, Helm takes those of the last release
                    "--timeout",
                    "4m"),
                Stream.concat(
                    wait ? Stream.of("--wait") : Stream.empty(),
                    withImage(Mainstay.IMAGE, values).flatMap(value -> Stream.of("--set", value))))
            .toArray(String[]::new));
  }

  /** The values that name an image. A test can override each of them. */
  public static Map<String, String> image(String name) {
    var image = DockerImageName.parse(name);
    return Map.of(
        "operator.image.repository", image.getUnversionedPart(),
        "operator.image.tag", image.getVersionPart(),
        "dataplane.image.repository", image.getUnversionedPart(),
        "dataplane.image.tag", image.getVersionPart());
  }

  /** Arguments of {@code --set}: those for the image, and then the given ones. */
  static Stream<String> withImage(String name, String... values) {
    return Stream.concat(
        image(name).entrySet().stream().map(value -> value.getKey() + "=" + value.getValue()),
        Stream.of(values));
  }

  /** Does not wait. The first revision is 1. */
  public void rollBack(int revision) {
    var _ = run(Duration.ofMinutes(3), "rollback", RELEASE, String.valueOf(revision));
  }

  /** Changes these values of the release and keeps the others. Does not wait. */
  void set(String... values) {
    var _ =
        run(
            Duration.ofMinutes(3),
            "upgrade",
            RELEASE,
            chart.toString(),
            "--reset-then-reuse-values",
            "--set",
            String.join(",", values));
  }

  /** Removes the chart. The CRDs stay. */
  public void uninstall() {
    var _ = run(Duration.ofMinutes(3), "uninstall", RELEASE, "--wait", "--timeout", "2m");
  }

  private String run(Duration limit, String... arguments) {
    List<String> command =
        Stream.of(
                Stream.of(executable()),
                Stream.of(arguments),
                Stream.of("--namespace", namespace, "--kubeconfig"),
                Stream.of(cluster.kubeconfigFile().toString()))
            .flatMap(words -> words)
            .toList();
    try {
      // Helm writes to a file. Reading from a pipe would wait forever if helm hangs.
      Path output = Files.createTempFile("mainstay-helm", ".log");
      try {
        run(limit, command, output);
        return Files.readString(output);
      } finally {
        Files.delete(output);
      }
    } catch (IOException e) {
      throw new LabException("cannot run " + command.getFirst(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted", e);
    }
  }

  private static void run(Duration limit, List<String> command, Path output)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    process.getOutputStream().close();
    if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new LabException("helm did not end in " + limit.toSeconds() + " s");
    }
    if (process.exitValue() != 0) {
      throw new LabException(String.join(" ", command) + " failed:\n" + Files.readString(output));
    }
  }

  private String executable() {
    Path own = Checkout.root().resolve("e2e/target/bin").resolve(program);
    return Files.isExecutable(own) ? own.toString() : program;
  }
}
