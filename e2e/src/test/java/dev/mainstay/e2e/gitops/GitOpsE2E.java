package dev.mainstay.e2e.gitops;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NextImage;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.chart.Chart;
import dev.mainstay.e2e.install.DefaultProtections;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StopAfterFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Flux runs the folder {@code gitops}, changed as docs/install.md says. Each test builds on the
 * ones before it.
 */
@RequiresDocker
@Tag("whole")
@ExtendWith(StopAfterFailure.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GitOpsE2E {
  private static final String NAME = "flux";
  private static final String PARTS = "gitops/production/flux/mainstay.yaml";
  private static final String RELEASE = "gitops/production/flux/operator/release.yaml";
  private static final String ENDPOINT = "gitops/production/control-plane/endpoint.yaml";

  /** A node that lacks a tag of this image asks only itself for it. */
  private static final String IMAGE = "127.0.0.1:5000/mainstay";

  private KubeadmCluster cluster;
  private GitServer git;
  private Flux flux;

  @SuppressWarnings("NullAway.Init") // the test of the installation sets it
  private Mainstay mainstay;

  @BeforeAll
  void start() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).images(List.of(Mainstay.IMAGE, Flux.IMAGE)).start();
    git = new GitServer(cluster);
    git.start();
    flux = new Flux(cluster);
    flux.install(git);
  }

  @AfterAll
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  /** Argo CD would show a lost field as OutOfSync for ever. Argo CD itself does not run here. */
  @Test
  @Order(1)
  void apiServerReturnsEveryFieldOfCrdsAndChart() {
    // Given: all features but monitors and alerts, whose CRDs the cluster lacks
    List<JsonNode> defaults = Chart.render("flux-system", Map.of());
    List<JsonNode> features =
        Chart.render(
            "flux-system",
            Map.of(
                "addressPools.enabled", true,
                "dashboards.enabled", true,
                "kubernetesService.enabled", true,
                "operator.tolerateAllTaints", false,
                "etcd.secrets[0]", "etcd",
                "seLinuxType", "spc_t",
                "imagePullSecrets[0].name", "registry"));

    // Then
    assertThat(Chart.ofKind(defaults, "CustomResourceDefinition")).isNotEmpty();
    assertThat(LostFields.of(cluster, defaults)).isEmpty();
    assertThat(LostFields.of(cluster, features)).isEmpty();
  }

  @Test
  @Order(2)
  void installsFromNothing() throws IOException {
    // Given
    NextImage.tag(cluster, Mainstay.IMAGE, IMAGE + ":v1");
    git.copy("gitops", "crds/generated", "helm/mainstay");
    git.replace(basic(PARTS), "https://git.example.com/mainstay.git", git.url());
    git.replace(basic(RELEASE), "registry.example.com/mainstay/mainstay", IMAGE);
    git.replace(basic(ENDPOINT), "172.30.0.100", cluster.virtualIp(0));
    String commit = git.commit();

    // When
    cluster.apply(git.read(basic(PARTS)));

    // Then
    flux.awaitReady(commit);
    assertServed(0, cluster.nodes());
    mainstay = Mainstay.installed(cluster);
    mainstay.awaitSettled(3, 1, LONG);
    DefaultProtections.assertAll(mainstay);
  }

  @Test
  @Order(3)
  void productionFilesKeepBackupsAndGuards() {
    // Given
    git.replace(PARTS, "https://git.example.com/mainstay.git", git.url());
    git.replace(RELEASE, "registry.example.com/mainstay", IMAGE);
    git.replace(ENDPOINT, "VIRTUAL_IP", cluster.virtualIp(0));
    String commit = push();

    // When
    cluster.apply(git.read(PARTS));

    // Then
    Guide.awaitProduction(cluster);
    new BackupGuide(mainstay).awaitIdle();
    flux.awaitReady(commit);
    assertServed(0, cluster.nodes());
    assertThat(get("validatingadmissionpolicy", "{..metadata.name}"))
        .contains("mainstay-service-guard", "mainstay-deletion-guard");
  }

  @Test
  @Order(4)
  void commitChangesTheEndpointAndRestartsNoOperator() {
    // Given
    String operators = operators("{.items[*].metadata.uid}");
    git.append(ENDPOINT, "  - address: " + cluster.virtualIp(1));

    // When
    String commit = push();

    // Then
    flux.awaitReady(commit);
    assertServed(1, cluster.nodes());
    assertThat(operators("{.items[*].metadata.uid}")).isEqualTo(operators);
  }

  @Test
  @Order(5)
  void badChangeShowsAsFailedUntilItIsReverted() {
    // Given
    git.append(ENDPOINT, "  - address: " + cluster.nodes().getLast().address());

    // When
    String commit = push();

    // Then
    assertThat(flux.awaitFailure(commit)).contains("stalled", "ControlPlaneEndpoint/main");
    assertThat(Conditions.find(mainstay.endpoint(), "Stalled").orElseThrow().reason())
        .isEqualTo("AddressBelongsToNode");
    assertServed(0, cluster.nodes());
    String reverted = git.revert();
    flux.fetch(reverted);
    flux.awaitReady(reverted);
  }

  @Test
  @Order(6)
  void tenIdleReconcilesChangeNoObject() {
    // Given
    List<String> before = versions();
    int logged = flux.applyLog().length();

    // When
    for (int i = 0; i < 10; i++) {
      flux.reconcile();
    }

    // Then
    assertThat(versions()).isNotEmpty().containsExactlyElementsOf(before);
    assertThat(flux.applyLog().substring(logged))
        .contains("\"unchanged\"")
        .doesNotContain("\"configured\"", "\"created\"");
  }

  @Test
  @Order(7)
  void upgradeIsReadyOnlyWhenItsImageRuns() {
    // Given
    git.replace(RELEASE, "tag: v1", "tag: v2");

    // When
    String commit = push();

    // Then
    awaitPods("the image is missing", "{..waiting.reason}", r -> r.contains("ImagePullBackOff"));
    assertThat(flux.releaseIsReady()).isFalse();
    NextImage.tag(cluster, Mainstay.IMAGE, IMAGE + ":v2");
    flux.awaitReady(commit);
    // The drain guard's pods only sleep. Replacing them would leave a node without a guard.
    awaitPods(
        "all pods of DaemonSets are new",
        "{.items[?(@.metadata.labels.pod-template-generation)].spec..image}",
        images -> images.contains(":v2") && !images.contains(":v1"));
    mainstay.awaitSettled(3, 1, LONG);
    assertServed(0, cluster.nodes());
  }

  @Test
  @Order(8)
  void commitIsAppliedWhileANodeIsDown() {
    // Given
    LabNode down = cluster.nodes().getLast();
    cluster.faults().killNode(down);
    awaitPods(
        "Kubernetes has noticed that " + down.name() + " is down",
        "{.items[?(@.spec.nodeName=='%s')].status.conditions[?(@.type=='Ready')].status}"
            .formatted(down.name()),
        ready -> !ready.contains("True"));
    git.append(ENDPOINT, "  healthCheck: {fall: 3}");
    git.append(RELEASE, "    operator: {podLabels: {team: platform}}");

    // When
    String commit = push();

    // Then
    flux.awaitReady(commit);
    assertThat(get("cpep/main", "{.spec.healthCheck.fall}")).isEqualTo("3");
    assertThat(operators("{.items[*].metadata.labels.team}")).isEqualTo("platform platform");
    assertServed(0, cluster.others(down));
  }

  @Test
  @Order(9)
  void allIsReadyWhenTheNodeIsBack() {
    // When
    cluster.faults().startNode(cluster.nodes().getLast());

    // Then
    mainstay.replicas().awaitRolledOut();
    mainstay.awaitSettled(3, 1, LONG);
    flux.reconcile();
    assertServed(0, cluster.nodes());
  }

  /** The same file of the set-up without backups and guards. */
  private static String basic(String file) {
    return file.replace("production/", "");
  }

  private String push() {
    String commit = git.commit();
    flux.fetch(commit);
    return commit;
  }

  private void assertServed(int virtualIp, List<LabNode> alive) {
    String address = cluster.virtualIp(virtualIp);
    String server = "--server=https://" + address + ":" + Mainstay.PORT;
    assertThat(cluster.kernelHolders(address, alive)).hasSize(1);
    cluster.kubectl(server, "get", "--raw=/version").orThrow("request to " + address);
  }

  private void awaitPods(String what, String jsonPath, Predicate<String> reached) {
    var _ =
        Waiting.untilSeen(
            what, LONG, Duration.ofSeconds(3), () -> Pods.all(cluster, jsonPath), reached);
  }

  private String operators(String jsonPath) {
    return Pods.all(cluster, jsonPath, "-l", "mainstay.dev/component=operator");
  }

  /** Where a status changes by itself, the generation counts. Helm's revisions are Secrets. */
  private List<String> versions() {
    String line = "{range .items[*]}{.kind} {.metadata['name','uid','%s']}{'\\n'}{end}";
    String withoutStatus =
        "crd,ns,cm,secret,sa,role,rolebinding,clusterrole,clusterrolebinding,flowschema,"
            + "validatingadmissionpolicy,validatingadmissionpolicybinding";
    return String.join(
            "\n",
            get(withoutStatus, line.formatted("resourceVersion")),
            get("cpep,etcdtopo,helmrelease,ds,pod", line.formatted("generation")))
        .lines()
        .toList();
  }

  private String get(String objects, String jsonPath) {
    return cluster
        .kubectl("get", objects, "-n", Mainstay.NAMESPACE, "-o", "jsonpath=" + jsonPath)
        .orThrow("get " + objects);
  }
}
