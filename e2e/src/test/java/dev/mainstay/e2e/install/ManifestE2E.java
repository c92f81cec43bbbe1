package dev.mainstay.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Manual;
import dev.mainstay.e2e.lab.ApiServerContainer;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.RequiresDocker;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/install.md#plain-manifests against an API server without nodes. */
@RequiresDocker
@Tag("whole")
class ManifestE2E {
  private static final String IMAGE = "registry.example.com/mainstay:" + Checkout.version();
  private static final String OPERATOR = "kubectl -n mainstay-system get ds mainstay-operator";
  private static final String GET_ALL =
      "kubectl get -f mainstay-operator.yaml -f mainstay-resources.yaml";
  private static final String KEEP = "kubectl get etcdtopo main -o jsonpath={.spec.backup.keep}";
  private static final String HEALTH_CHECK = "-n mainstay-system secret mainstay-health-check";

  @TempDir private Path folder;

  @Test
  void installationIsRepeatedUpgradedAndHandedToHelm() throws Exception {
    try (var server = new ApiServerContainer()) {
      // Given
      server.start();
      useServer(server.config());
      run("mkdir helm && cp -R \"$CHECKOUT/helm/mainstay\" helm/");
      write("registry.example.com/mainstay:older");
      String files = run("cat mainstay-*.yaml");
      write("registry.example.com/mainstay:older");
      assertThat(run("cat mainstay-*.yaml")).as("written again").isEqualTo(files);
      run(block("Apply the manifests"));
      // In a cluster, the controller manager fills this Secret.
      run("kubectl patch " + HEALTH_CHECK + " -p '{\"stringData\": {\"token\": \"kept\"}}'");
      String objects = objects();
      String uids = uids();

      // When they are applied again, then
      run(block("Apply the manifests"));
      assertThat(objects()).isEqualTo(objects);

      // When a field was changed since, then
      run("kubectl patch etcdtopo main --type merge -p '{\"spec\": {\"backup\": {\"keep\": 20}}}'");
      run(block("Apply the manifests"));
      assertThat(run(KEEP)).isEqualTo("20");

      // When the file has another value for it, then
      run("sed -i 's/^spec: {}/spec: {backup: {keep: 5}}/' mainstay-resources.yaml");
      assertThat(attempt(block("Apply the manifests")).stderr()).contains("conflict");
      assertThat(run(KEEP)).isEqualTo("20");

      // When the image is upgraded, then
      write(IMAGE);
      run(block("Upgrade the manifests"));
      String operator = run(OPERATOR + " -o jsonpath='{.metadata.generation} {.spec}'");
      assertThat(operator).contains(IMAGE).doesNotContain(":older");

      // When Helm takes over, then
      run(block("Hand over to Helm"));
      assertThat(run(OPERATOR + " -o jsonpath='{.metadata.generation} {.spec}'"))
          .isEqualTo(operator);
      assertThat(uids()).isEqualTo(uids);

      // When Helm has upgraded, and a script applies the old file, then
      run(
          "helm upgrade mainstay helm/mainstay -n mainstay-system --reset-then-reuse-values"
              + " --set-string image.tag=newer");
      assertThat(attempt(block("Upgrade the manifests")).stderr()).contains("conflict");
      assertThat(run(OPERATOR + " -o jsonpath={.spec}")).contains(":newer").doesNotContain(IMAGE);

      // When Helm uninstalls, then
      run("helm uninstall mainstay -n mainstay-system");
      assertThat(attempt(OPERATOR).stderr()).contains("NotFound");
      assertThat(run("kubectl get cpep,etcdtopo -o name").lines()).hasSize(2);
      assertThat(run("kubectl get " + HEALTH_CHECK + " -o jsonpath={.data.token} | base64 -d"))
          .isEqualTo("kept");
      assertThat(attempt("kubectl delete namespace mainstay-system --wait=false").stderr())
          .contains("mainstay.dev/allow-deletion");
    }
  }

  private void useServer(Config server) throws Exception {
    run(
        """
        kubectl config set-cluster lab --server %s --insecure-skip-tls-verify
        kubectl config set-credentials admin --token %s
        kubectl config set-context lab --cluster lab --user admin
        kubectl config use-context lab
        """
            .formatted(server.getMasterUrl(), server.getOauthToken()));
  }

  private void write(String image) throws Exception {
    run(
        "make -C \"$CHECKOUT\" manifest IMAGE=%s VIRTUAL_IP=192.0.2.100 DIRECTORY=\"$PWD\""
            .formatted(image));
  }

  /** The second apply gives a custom resource a new resourceVersion, although nothing differs. */
  private String objects() throws Exception {
    return run(GET_ALL + " -o yaml --show-managed-fields").replaceAll("resourceVersion: .*", "");
  }

  private String uids() throws Exception {
    return run(GET_ALL + " -o custom-columns=KIND:.kind,NAME:.metadata.name,UID:.metadata.uid");
  }

  private static String block(String comment) {
    return Manual.block(comment).text();
  }

  private String run(String script) throws Exception {
    return attempt(script).orThrow(script);
  }

  /** The programs get no variable of this process but the path, so they know no other cluster. */
  private ExecResult attempt(String script) throws Exception {
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    var builder =
        new ProcessBuilder("bash", "-ec", script)
            .directory(folder.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    var variables = builder.environment();
    variables.clear();
    variables.put("PATH", Checkout.root().resolve("e2e/target/bin") + ":" + System.getenv("PATH"));
    variables.put("HOME", folder.toString());
    variables.put("KUBECONFIG", folder.resolve("kubeconfig").toString());
    variables.put("CHECKOUT", Checkout.root().toString());
    Process process = builder.start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("%s ends", script).isTrue();
      return new ExecResult(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }
}
