package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;

/** What an installation has without being asked for it. */
public final class DefaultProtections {
  private DefaultProtections() {}

  public static void await(Mainstay mainstay) {
    mainstay.awaitEtcd(
        "etcd is backed up, and drains are guarded",
        LONG,
        s ->
            s.at("/protection/backups").asText().equals("Working")
                && s.at("/disruption/guard/reason").asText().equals("Guarded")
                && Conditions.find(s, "Ready").path("status").asText().equals("True"));
  }

  public static void assertAll(Mainstay mainstay) {
    KubeadmCluster cluster = mainstay.cluster();
    LabNode node = cluster.controlPlaneNodes().getFirst();
    await(mainstay);
    assertThat(mainstay.etcd().at("/status/backup/intervalMinutes").asInt()).isEqualTo(15);
    assertThat(mainstay.tables()).containsPattern("READY +BACKUPS +LAST-BACKUP +OBSERVED +AGE");

    List<String> addresses = List.of(mainstay.virtualIp(), node.address());
    LabNode client =
        cluster.others(mainstay.holder()).stream()
            .filter(n -> !n.equals(node))
            .findFirst()
            .orElseThrow();
    for (String address : addresses) {
      assertThat(answers(cluster, client, address + ":6443")).isTrue();
      assertThat(answers(cluster, client, address + ":9440")).isFalse();
      Waiting.until(
          "a Service with port 6443 of " + address + " is refused",
          LONG,
          Duration.ofSeconds(1),
          () -> dryRun(cluster, service(address)).contains("cannot have port 6443"));
    }
    assertThat(dryRun(cluster, "kubectl delete namespace " + Mainstay.NAMESPACE))
        .contains("would lose the API");
    String account = "kubectl -n " + Mainstay.NAMESPACE + " delete serviceaccount ";
    assertThat(dryRun(cluster, account + "mainstay-health-check")).contains("allow its deletion");
    assertThat(dryRun(cluster, account + "default")).isEmpty();
  }

  /** Whether the API answers this node there. */
  public static boolean answers(KubeadmCluster cluster, LabNode client, String where) {
    String url = "https://" + where + "/version";
    return cluster.exec(client, "curl", "-ksm", "3", "--noproxy", "*", url).exitCode() == 0;
  }

  private static String service(String address) {
    return ("echo '{apiVersion: v1, kind: Service, metadata: {name: tenant}, spec: {externalIPs: [%s],"
            + " ports: [{port: 6443}]}}' | sed '1i ---' | kubectl create -f -")
        .formatted(address);
  }

  /** Returns the refusal, or empty text. */
  private static String dryRun(KubeadmCluster cluster, String command) {
    var result =
        cluster.exec(cluster.liveControlPlaneNode(), "sh", "-c", command + " --dry-run=server");
    return result.exitCode() == 0 ? "" : result.stderr();
  }
}
