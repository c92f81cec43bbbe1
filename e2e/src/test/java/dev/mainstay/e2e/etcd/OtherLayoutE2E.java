package dev.mainstay.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.apiservers.AnonymousAccess;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.SecondNetwork;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A kubeadm cluster with what differs on k3s and kubespray. It is no test on those. Each test
 * begins where the one before it has ended.
 */
@RequiresDocker
@Tag("whole")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OtherLayoutE2E {
  private static final String CLUSTER = "other-layout";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /**
   * etcd gets k3s's flags and serves clients on the second network, $1. Its certificates are only
   * where k3s and kubespray have them, and belong to another user. The kubelet has read its
   * kubelet.conf already.
   */
  private static final String DISGUISE =
      """
      cd /etc/kubernetes
      rm pki/etcd/server.crt pki/etcd/server.key
      cat >next.yaml <<YAML
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: $1}
      nodeRegistration: {criSocket: "unix:///run/containerd/containerd.sock"}
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: $(cat /etc/lab/kubernetes.version)
      YAML
      kubeadm init phase certs etcd-server --config next.yaml

      place() {
        install -d -o 998 -g 998 -m 0700 "$1"
        install -o 998 -g 998 -m 0600 pki/etcd/ca.crt "$1/$2"
        install -o 998 -g 998 -m 0600 pki/etcd/healthcheck-client.crt "$1/$3"
        install -o 998 -g 998 -m 0600 pki/etcd/healthcheck-client.key "$1/$4"
      }
      place /var/lib/rancher/k3s/server/tls/etcd server-ca.crt client.crt client.key
      place /etc/ssl/etcd/ssl ca.pem "node-$HOSTNAME.pem" "node-$HOSTNAME-key.pem"
      mv pki/etcd pki/hidden
      mv kubelet.conf kubelet.hidden

      flag='\\n\\1- --'
      sed -E "s,pki/etcd(/|$),pki/hidden\\\\1,
        s,(--name=.*),\\\\1-0a1b2c3d,
        s,(--advertise-client-urls=).*,\\\\1https://$1:2379,
        s|(--listen-client-urls=).*|\\\\1https://127.0.0.1:2379,https://$1:2379|
        s,^( *)- etcd$,&${flag}listen-client-http-urls=https://127.0.0.1:2382${flag}election-timeout=5000${flag}heartbeat-interval=500,
        " manifests/etcd.yaml >next.yaml
      mv next.yaml manifests/etcd.yaml
      sed s,pki/etcd/,pki/hidden/, manifests/kube-apiserver.yaml >next.yaml
      mv next.yaml manifests/kube-apiserver.yaml
      """;

  private KubeadmCluster cluster;
  private Mainstay mainstay;

  @BeforeAll
  void disguiseTheCluster() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(CLUSTER).start();
    SecondNetwork second = cluster.secondNetwork();
    String role = "node-role.kubernetes.io/";
    kubectl(
        "label", "nodes", "--all", "--overwrite", role + "control-plane=true", role + "etcd=true");
    kubectl("-n", "kube-system", "delete", "configmap", "kubeadm-config", "kube-proxy");
    kubectl("-n", "kube-public", "delete", "configmap", "cluster-info");
    for (LabNode node : cluster.nodes()) {
      cluster
          .exec(node, "bash", "-ec", DISGUISE, "-", second.address(node))
          .orThrow("disguising " + node.name());
    }
    AnonymousAccess.allow(cluster, cluster.nodes(), false);
  }

  @AfterAll
  void removeTheCluster() {
    KubeadmCluster.remove(CLUSTER);
  }

  @Test
  @Order(1)
  void bothSamplesBecomeReadyWithDefaultValues() {
    // Given
    mainstay = Mainstay.install(cluster);

    // When
    mainstay.applySamples();

    // Then
    mainstay.awaitSettled(3, 1, LIMIT);
    mainstay.awaitEtcdState("Healthy", LIMIT);
    JsonNode status = mainstay.etcd().path("status");
    assertThat(Conditions.find(status, "Ready").path("status").asText()).isEqualTo("True");
    assertThat(
            status
                .path("members")
                .valueStream()
                .map(m -> m.path("node").asText() + " " + m.path("name").asText()))
        .containsExactlyInAnyOrderElementsOf(
            cluster.nodes().stream().map(n -> "%1$s %1$s-0a1b2c3d".formatted(n.name())).toList());
  }

  @Test
  @Order(2)
  void endpointExpectsNothingOfKubeadm() {
    // When
    var endpoint = mainstay.endpoint();

    // Then
    assertThat(Conditions.status(endpoint, "ColdStartSafe")).isEqualTo("True");
    assertThat(Conditions.status(endpoint, "ClusterUsesEndpoint")).isEqualTo("Unknown");
    for (LabNode node : cluster.nodes()) {
      assertThat(cluster.exec(node, "ls", "/etc/kubernetes").stdout())
          .contains("manifests")
          .doesNotContain("kubelet.conf");
    }
  }

  @Test
  @Order(3)
  void everyNodeIsSafeAlthoughTheClientPortHasNoMetrics() {
    mainstay.awaitEtcd(
        "DisruptionAllowed is True",
        LIMIT,
        status ->
            Conditions.find(status, "DisruptionAllowed").path("status").asText().equals("True"));
  }

  @Test
  @Order(4)
  void refusedCertificatesAreReportedAsRefused() {
    // When
    mainstay = Mainstay.install(cluster, "etcd.certificates.anyOwner=false");

    // Then
    mainstay.awaitEtcd(
        "QuorumAvailable names the file and the refusal",
        LIMIT,
        status ->
            Conditions.find(status, "QuorumAvailable")
                .path("message")
                .asText()
                .matches(".*/k3s/server/tls/etcd/server-ca.crt on \\S+: permission denied.*"));
  }

  @Test
  @Order(5)
  void certificatesWithTheNodesNameAreRead() {
    // When
    mainstay =
        Mainstay.install(
            cluster,
            "etcd.certificates.hostPath=/etc/ssl/etcd/ssl",
            "etcd.certificates.ca=ca.pem",
            "etcd.certificates.certificate=node-$(NODE_NAME).pem",
            "etcd.certificates.key=node-$(NODE_NAME)-key.pem");

    // Then
    mainstay.awaitEtcdState("Healthy", LIMIT);
  }

  private void kubectl(String... arguments) {
    cluster.kubectl(arguments).orThrow("kubectl " + String.join(" ", arguments));
  }
}
