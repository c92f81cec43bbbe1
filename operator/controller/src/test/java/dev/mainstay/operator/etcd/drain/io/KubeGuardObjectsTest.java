package dev.mainstay.operator.etcd.drain.io;

import static dev.mainstay.operator.etcd.drain.Role.DETECTOR;
import static dev.mainstay.operator.etcd.drain.Role.GUARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.operator.etcd.drain.GuardManifests;
import dev.mainstay.operator.etcd.drain.GuardSettings;
import dev.mainstay.operator.etcd.drain.NodeGuard;
import dev.mainstay.operator.etcd.drain.NodeGuard.PodState;
import dev.mainstay.operator.etcd.drain.Role;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.training.Refusal;
import dev.mainstay.operator.training.StandInApi;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The simulated API server cannot show evictions, rights or garbage collection. */
@Timeout(180)
class KubeGuardObjectsTest {
  private static final GuardSettings SETTINGS =
      new GuardSettings("mainstay-system", "example.com/mainstay:1", List.of("registry"));

  private StandInApi api;
  private KubernetesClient client;
  private GuardObjects objects;
  private ConfigMap owner;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    api = new StandInApi(folder);
    client = api.client();
    objects = new KubeGuardObjects(client, SETTINGS);
    owner =
        client
            .resource(
                new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace(SETTINGS.namespace())
                    .withName(GuardSettings.OWNER)
                    .endMetadata()
                    .build())
            .create();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    api.close();
  }

  @Test
  void chartOwnsBudgetWhichOwnsPods() throws IOException {
    // Given
    Golden golden = Golden.of("guard", "objects");
    var yaml = client.getKubernetesSerialization();
    var budget = GuardManifests.budget("cp-1", owner);
    budget.getMetadata().setUid("uid-of-budget");

    // Then
    golden.expect("budget.yaml", yaml.asYaml(budget));
    golden.expect("guard.yaml", yaml.asYaml(GuardManifests.pod("cp-1", GUARD, budget, SETTINGS)));
    golden.expectNoOtherFiles();
    assertThat(GuardManifests.pod("cp-1", DETECTOR, budget, SETTINGS).getMetadata().getLabels())
        .containsEntry("mainstay.dev/component", "drain-detector");
  }

  @Test
  void listShowsEachPodAndCreatingTwiceChangesNothing() {
    // Given
    create("cp-1");
    Pod guard = pod(GUARD);
    guard.setStatus(new PodStatusBuilder().withPhase("Running").build());
    client.resource(guard).updateStatus();

    // When
    create("cp-1");

    // Then
    assertThat(objects.list().values())
        .containsExactly(
            new NodeGuard(
                "cp-1",
                true,
                new PodState(uid(GUARD), "Running", false),
                new PodState(uid(DETECTOR), "Pending", false)));
  }

  @Test
  void objectsOfTheLastReleaseAreFound() throws IOException {
    // Given
    for (String file : List.of("budget.yaml", "guard.yaml")) {
      client
          .resource(Files.readString(Path.of("../golden/released/formats/objects", file)))
          .create();
    }

    // When, Then
    assertThat(objects.list().values())
        .containsExactly(
            new NodeGuard("cp-1", true, new PodState(uid(GUARD), "Pending", false), null));
  }

  @Test
  void lateDeletionSparesTheNextPod() {
    // Given
    create("cp-1");
    String old = uid(GUARD);
    objects.deletePod("cp-1", GUARD, old);
    objects.deletePod("cp-1", GUARD, old);
    create("cp-1");

    // When
    objects.deletePod("cp-1", GUARD, old);

    // Then
    assertThat(uid(GUARD)).isNotEqualTo(old);
  }

  @Test
  void nodesWithLongNamesAreKeptApart() {
    // Given
    String same = "a".repeat(51) + "." + "b".repeat(200);
    create(same + "1");
    create(same + "2");

    // When
    objects.remove(same + "1");

    // Then
    assertThat(objects.list()).containsOnlyKeys(same + "2");
    assertThat(Role.label(same)).matches("[a-z0-9][-a-z0-9]{61}[a-z0-9]");
    assertThat(DETECTOR.podName(same)).isLessThan(GUARD.podName(same));
  }

  @Test
  void nothingIsCreatedAfterUninstall() {
    // When
    client.resource(owner).delete();

    // Then
    assertThat(objects.createBudget("cp-1").orElseThrow()).contains("maintenance.enabled=true");
    assertThat(objects.createPod("cp-1", GUARD)).isPresent();
    assertThat(objects.list()).isEmpty();
  }

  @Test
  void refusalsAreReported() {
    // Given
    create("cp-1");

    // When
    api.forbid("POST", "pods");
    api.forbid("DELETE", "pods");

    // Then
    assertThat(objects.createPod("cp-1", GUARD)).contains(Refusal.MESSAGE);
    assertThatThrownBy(() -> objects.deletePod("cp-1", GUARD, uid(GUARD)))
        .hasMessageContaining(Refusal.MESSAGE);
  }

  @Test
  void watchTellsOfPods() throws InterruptedException {
    // Given
    var changes = new Semaphore(0);
    Runnable stop = objects.watch(changes::release);

    // When
    create("cp-1");

    // Then
    assertThat(changes.tryAcquire(2, 60, TimeUnit.SECONDS)).isTrue();
    stop.run();
  }

  private void create(String node) {
    assertThat(objects.createBudget(node)).isEmpty();
    assertThat(objects.createPod(node, GUARD)).isEmpty();
    assertThat(objects.createPod(node, DETECTOR)).isEmpty();
  }

  private Pod pod(Role role) {
    return client.pods().inNamespace(SETTINGS.namespace()).withName(role.podName("cp-1")).require();
  }

  private String uid(Role role) {
    return pod(role).getMetadata().getUid();
  }
}
