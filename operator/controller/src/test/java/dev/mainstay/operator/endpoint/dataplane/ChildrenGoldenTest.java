package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.dataplane.haproxy.LbDaemonSet;
import dev.mainstay.operator.endpoint.dataplane.haproxy.LbDaemonSet.Twin;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import dev.mainstay.operator.vrrp.dataplane.VipDaemonSet;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cases: {@code operator/golden/children/{case}}. */
class ChildrenGoldenTest {
  private static final String IMAGE = "mainstay/dataplane:dev";
  private static final LbDaemonSet.Settings LB =
      new LbDaemonSet.Settings(IMAGE, 8000, "abcdef0123");
  private static final ChildSettings SETTINGS =
      Plans.settings(
          IMAGE,
          Map.of("node-role.kubernetes.io/control-plane", ""),
          Set.of("cp-1", "cp-2"),
          Layout.KUBEADM);

  @Test
  void buildsTheOperandsOfOneEndpoint() throws IOException {
    // Given
    Golden golden = Golden.of("children", "main");
    Map<String, String> vrrp = Map.of("cp-1", "# one\n", "cp-2", "# two\n");

    // When
    Map<String, HasMetadata> objects =
        Map.of(
            "lb-a.yaml",
                LbDaemonSet.of(SETTINGS, LB, Twin.A, "mainstay-main-lb-0123456789", "0123456789"),
            "lb-b.yaml",
                LbDaemonSet.of(SETTINGS, LB, Twin.B, "mainstay-main-lb-0123456789", "0123456789"),
            "vip.yaml", VipDaemonSet.of(SETTINGS),
            "lb-config.yaml", LbDaemonSet.config(SETTINGS, "# lb\n"),
            "lb-servers.yaml",
                new ServerList(Plans.balancing(List.of("cp-1", "cp-2")).backends())
                    .configMap(SETTINGS),
            "vip-config.yaml", ConfigMaps.vip(SETTINGS, vrrp, "{\"slot\":0}"));

    // Then
    for (Map.Entry<String, HasMetadata> object : objects.entrySet()) {
      golden.expect(object.getKey(), Serialization.asYaml(object.getValue()));
    }
    golden.expectNoOtherFiles();
  }

  @Test
  void usesThePortsOfItsSlotAndThePullSecrets() throws IOException {
    // Given
    Golden golden = Golden.of("children", "slot-2-with-pull-secret");
    var large =
        new LbDaemonSet.Settings(
            "registry.example.com/mainstay/dataplane:1.2.4", 40000, "0123abcdef");
    var settings =
        new ChildSettings(
            "edge",
            "mainstay-system",
            2,
            "registry.example.com/mainstay/dataplane:1.2.3",
            Map.of("role", "cp"),
            Set.of(),
            List.of("pull"),
            "",
            9430,
            Layout.KUBEADM);

    // When
    DaemonSet lb =
        LbDaemonSet.of(settings, large, Twin.B, "mainstay-edge-lb-0123456789", "0123456789");
    DaemonSet vip = VipDaemonSet.of(settings);

    // Then
    golden.expect("lb-b.yaml", Serialization.asYaml(lb));
    golden.expect("vip.yaml", Serialization.asYaml(vip));
    golden.expectNoOtherFiles();
  }

  @ParameterizedTest
  @CsvSource({"KUBEADM, true", "OTHER, true", "K3S, false", "RKE2, false"})
  void kubeletConfIsMountedOnlyWhereItMayExist(Layout layout, boolean mounted) {
    // When
    String vip = Serialization.asYaml(VipDaemonSet.of(withoutSelector(layout)));

    // Then
    assertThat(vip.contains("kubelet")).isEqualTo(mounted);
  }

  @Test
  void withoutSelectorPodsRunOnAllControlPlaneNodes() {
    // Given
    var settings = withoutSelector(Layout.KUBEADM);

    // When
    DaemonSet vip = VipDaemonSet.of(settings);

    // Then
    assertThat(
            Serialization.asJson(
                vip.getSpec()
                    .getTemplate()
                    .getSpec()
                    .getAffinity()
                    .getNodeAffinity()
                    .getRequiredDuringSchedulingIgnoredDuringExecution()
                    .getNodeSelectorTerms()))
        .isEqualTo(
            """
            [{"matchExpressions":[{"key":"node-role.kubernetes.io/control-plane","operator":"Exists"}]}]\
            """);
  }

  @Test
  void daemonSetsHaveNoOwner() {
    for (DaemonSet set :
        List.of(LbDaemonSet.of(SETTINGS, LB, Twin.A, "c", "h"), VipDaemonSet.of(SETTINGS))) {
      assertThat(set.getMetadata().getOwnerReferences()).isEmpty();
    }
  }

  /** Both use the same port, and Kubernetes would schedule only one of them. */
  @Test
  void loadBalancersDeclareNoPorts() {
    for (Twin twin : Twin.values()) {
      DaemonSet set = LbDaemonSet.of(SETTINGS, LB, twin, "c", "h");
      assertThat(set.getSpec().getTemplate().getSpec().getContainers())
          .allSatisfy(container -> assertThat(container.getPorts()).isEmpty());
    }
  }

  @Test
  void podsCarryTheHashOfTheirTemplateWithoutItsNodes() {
    // Given
    DaemonSet set = LbDaemonSet.of(SETTINGS, LB, Twin.A, "c", "h");

    // When
    Workload workload = Workload.of(set, LbDaemonSet.config(SETTINGS, "# lb\n"));

    // Then
    set.getSpec().getTemplate().getSpec().setAffinity(null);
    assertThat(workload.templateHash())
        .isEqualTo(ConfigHash.of(Serialization.asJson(set.getSpec().getTemplate())));
    assertThat(workload.daemonSet().getSpec().getTemplate().getMetadata().getAnnotations())
        .containsEntry(Labels.CONFIG_HASH, workload.templateHash());
  }

  private static ChildSettings withoutSelector(Layout layout) {
    return Plans.settings(IMAGE, Map.of(), Set.of(), layout);
  }
}
