package dev.mainstay.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/** Flux's controllers on the first node, and their view of the objects in {@code gitops/flux}. */
public record Flux(KubeadmCluster cluster) {
  /** Built by {@code bash e2e/lab/setup.sh flux}. */
  public static final String IMAGE = "mainstay/lab-flux:dev";

  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String SOURCE =
      "/apis/source.toolkit.fluxcd.io/v1/namespaces/flux-system/gitrepositories/mainstay";
  private static final String PARTS =
      "/apis/kustomize.toolkit.fluxcd.io/v1/namespaces/flux-system/kustomizations/";
  private static final String RESOURCES = PARTS + "control-plane";
  private static final String RELEASE =
      "/apis/helm.toolkit.fluxcd.io/v2/namespaces/" + Mainstay.NAMESPACE + "/helmreleases/mainstay";
  private static final List<String> APPLIERS =
      List.of(PARTS + "mainstay-crds", RESOURCES, RELEASE, PARTS + "mainstay");

  /** Installs Flux. Its manifests are in the image that the Git server runs. */
  public void install(GitServer git) {
    var _ = git.run("cp -r /usr/local/flux /work/");
    String script =
        """
        kubectl create namespace flux-system
        kubectl apply --server-side -k %s/flux
        kubectl wait deployments --all -n flux-system --for=condition=Available --timeout=4m
        """
            .formatted(GitServer.FOLDER);
    cluster.exec(git.node(), LIMIT, "sh", "-ec", script).orThrow("installation of Flux");
  }

  /** Lets Flux fetch now, as a webhook does. The other objects must follow by themselves. */
  public void fetch(String commit) {
    var _ = request("gitrepositories");
    var _ =
        await(SOURCE, "has " + commit, s -> s.at("/artifact/revision").asText().endsWith(commit));
  }

  /** Waits until the three Kustomizations and the release are ready with this commit. */
  public void awaitReady(String commit) {
    for (String object : APPLIERS) {
      var _ = await(object, "is ready at " + commit, s -> tried(s, commit) && ready(s));
    }
  }

  /**
   * Waits until the resources fail their health check with this commit, and returns the message.
   */
  public String awaitFailure(String commit) {
    JsonNode status =
        await(
            RESOURCES,
            "has failed at " + commit,
            s -> tried(s, commit) && readiness(s, "reason").equals("HealthCheckFailed"));
    return readiness(status, "message");
  }

  public boolean releaseIsReady() {
    return ready(status(RELEASE));
  }

  /** Lets every object reconcile once, as at the end of its interval. */
  public void reconcile() {
    String token = request("gitrepositories,helmcharts,kustomizations,helmreleases");
    for (String object : APPLIERS) {
      var _ =
          await(
              object,
              "has reconciled",
              s -> s.path("lastHandledReconcileAt").asText().equals(token) && ready(s));
    }
  }

  /** Returns the log that calls each applied object created, configured or unchanged. */
  public String applyLog() {
    return cluster
        .kubectl("logs", "-n", "flux-system", "deployment/kustomize-controller")
        .orThrow("kubectl logs");
  }

  private String request(String kinds) {
    String token = UUID.randomUUID().toString();
    String annotation = "reconcile.fluxcd.io/requestedAt=" + token;
    // Flux takes away the fields of kubectl's own manager.
    String manager = "--field-manager=flux-client-side-apply";
    cluster
        .kubectl("annotate", kinds, "--all", "-A", "--overwrite", manager, annotation)
        .orThrow("annotate " + kinds);
    return token;
  }

  private JsonNode await(String object, String what, Predicate<JsonNode> reached) {
    return Waiting.untilSeen(
        object + " " + what, LIMIT, Duration.ofSeconds(1), () -> status(object), reached);
  }

  private JsonNode status(String object) {
    return cluster.read(object).json("get " + object).path("status");
  }

  /** The version of a chart has only the first twelve digits of its commit. */
  private static boolean tried(JsonNode status, String commit) {
    return status.path("lastAttemptedRevision").asText().contains(commit.substring(0, 12));
  }

  private static boolean ready(JsonNode status) {
    return readiness(status, "status").equals("True")
        && Conditions.find(status, "Reconciling").isMissingNode();
  }

  private static String readiness(JsonNode status, String field) {
    return Conditions.find(status, "Ready").path(field).asText();
  }
}
