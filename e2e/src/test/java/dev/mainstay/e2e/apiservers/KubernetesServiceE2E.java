package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.EndpointReconciler;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The Service {@code default/kubernetes} leads to the virtual IP and back. The endpoint has port
 * 8443, so a port that is taken for the API servers' by mistake breaks the load balancers.
 */
@RequiresDocker
@Tag("whole")
class KubernetesServiceE2E {
  private static final String NAME = "service";
  private static final String RIGHTS = "kubernetesService.enabled=true";
  private static final String ON = "{\"kubernetesService\":\"VirtualIP\"}";

  private KubeadmCluster cluster;
  private Mainstay mainstay;

  @BeforeAll
  static void makeRoom() {
    SharedCluster.remove();
  }

  @AfterEach
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void podKeepsTheApiWhileTheGuideIsFollowedThereAndBack() {
    // Given
    cluster = Mainstay.threeNodes(NAME).workers(1).start();
    mainstay = Mainstay.install(cluster, RIGHTS);
    createEndpoint();
    ServiceUser pod = ServiceUser.start(cluster, cluster.nodes().getLast());
    var guide = new Guide(cluster);

    // When the flag comes before the field, then
    assertThatThrownBy(() -> guide.follow("Turn the reconciler off"))
        .isInstanceOf(LabException.class);
    assertThat(
            guide.run(
                "cat /etc/kubernetes/manifests/kube-apiserver.yaml", cluster.nodes().getFirst()))
        .doesNotContain("endpoint-reconciler-type");

    // When
    var _ = guide.follow("Route the Service");
    awaitReason("APIServerWritesService");
    var _ = guide.follow("Turn the reconciler off", "Store the flag for kubeadm");

    // Then
    assertThat(destinations()).containsExactly(virtualIp(), virtualIp());
    assertThat(kubeadmConfig()).contains("- name: endpoint-reconciler-type\n    value: none");
    assertThat(pod.failures()).isEmpty();

    // When
    var _ =
        guide.follow(
            "Turn the reconciler on", "Remove the flag for kubeadm", "Give the Service back");

    // Then
    awaitReason("NotRequested");
    awaitDestination(apiServers());
    assertThat(kubeadmConfig()).doesNotContain("endpoint-reconciler-type");
    assertThat(pod.failures()).isEmpty();
  }

  @Test
  void operatorThatStartsWithEmptySliceFillsItAndHandsItBack() {
    // Given
    cluster = KubeadmCluster.named(NAME).controlPlaneNodes(1).images(Mainstay.IMAGES).start();
    EndpointReconciler.set(cluster, "none");
    awaitDestination("");
    LabNode node = cluster.nodes().getFirst();
    Waiting.until(
        "kube-proxy refuses pods",
        LONG,
        Duration.ofSeconds(1),
        () -> ServiceUser.isRefused(cluster, node));
    mainstay = Mainstay.install(cluster);
    createEndpoint();
    mainstay.change(ON);
    awaitReason("ServiceWriteForbidden");

    // When
    mainstay = Mainstay.install(cluster, RIGHTS);

    // Then
    awaitReason("ServiceLeadsToVirtualIP");
    assertThat(destinations()).containsExactly(virtualIp(), virtualIp());
    ServiceUser pod = ServiceUser.start(cluster, node);

    // When
    mainstay.change("{\"kubernetesService\":null}");

    // Then
    awaitReason("ServiceHandedBack");
    assertThat(destinations()).containsExactly(apiServers(), apiServers());

    // When
    mainstay.change(ON);
    awaitReason("ServiceLeadsToVirtualIP");
    mainstay.delete("main");

    // Then
    assertThat(mainstay.kernelHolders(cluster.nodes())).isEmpty();
    assertThat(destinations()).containsExactly(apiServers(), apiServers());
    assertThat(pod.failures()).isEmpty();
  }

  private void createEndpoint() {
    cluster.apply(
        """
      apiVersion: mainstay.dev/v1alpha1
      kind: ControlPlaneEndpoint
      metadata: {name: main}
      spec: {virtualIPs: [{address: %s}], port: 8443, deletionPolicy: Delete}
      """
            .formatted(mainstay.virtualIp()));
    mainstay.awaitEndpoint("it is ready", LONG, e -> Conditions.status(e, "Ready").equals("True"));
  }

  private void awaitReason(String reason) {
    mainstay.awaitEndpoint(
        "ServiceUsesEndpoint has the reason " + reason,
        LONG,
        e ->
            Conditions.find(e, "ServiceUsesEndpoint")
                .filter(c -> c.reason().equals(reason))
                .isPresent());
  }

  private void awaitDestination(String wanted) {
    var _ =
        Waiting.untilSeen(
            "the Service leads to '" + wanted + "'",
            LONG,
            Duration.ofSeconds(2),
            this::destinations,
            List.of(wanted, wanted)::equals);
  }

  /** Addresses and port of the Endpoints, and of all slices together. */
  private List<String> destinations() {
    return List.of(
        get("endpoints/kubernetes", "{.subsets[*].addresses[*].ip} {.subsets[*].ports[*].port}"),
        get("endpointslices", "{.items[*].endpoints[*].addresses[*]} {.items[*].ports[*].port}"));
  }

  private String virtualIp() {
    return mainstay.virtualIp() + " 8443";
  }

  private String apiServers() {
    return cluster.controlPlaneNodes().stream()
        .map(LabNode::address)
        .collect(Collectors.joining(" ", "", " 6443"));
  }

  private String kubeadmConfig() {
    return cluster
        .kubectl("-n", "kube-system", "get", "configmap/kubeadm-config", "-o", "jsonpath={.data.*}")
        .orThrow("get kubeadm-config");
  }

  private String get(String objects, String path) {
    return cluster
        .kubectl("get", objects, "-o", "jsonpath=" + path)
        .orThrow("get " + objects)
        .strip();
  }
}
