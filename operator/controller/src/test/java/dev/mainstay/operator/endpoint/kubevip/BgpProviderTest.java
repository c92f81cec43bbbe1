package dev.mainstay.operator.endpoint.kubevip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What runs when every node announces the virtual IPs by BGP, and what is refused. */
class BgpProviderTest {
  private static final String BGP =
      "provider: KubeVip, kubeVip: {bgp: {asn: 64512, peers: [{address: 192.0.2.1, asn: 64513},"
          + " {address: 192.0.2.2, asn: 64513, passwordSecret: router}]}}";

  private static final String ADDRESSES =
      "virtualIPs: [{address: 203.0.113.5}, {address: 203.0.113.6}], ";

  @Test
  void onePodOnEachNodeAnnouncesAllAddresses() throws IOException {
    // Given
    Golden golden = Golden.of("children", "bgp");
    EndpointFacts seen = snapshot(ADDRESSES + BGP).build();
    EndpointPlan plan = seen.plan();
    BgpProvider provider = provider(seen.spec());

    // When
    Map<String, String> texts = provider.texts(seen, plan);

    // Then
    golden.expect("cp-1.conf", texts.get("cp-1"));
    golden.expect(
        "vip-0-lo.yaml",
        Serialization.asYaml(
            provider
                .workloads(plan, texts, Plans.settings())
                .get(Component.more("0-lo"))
                .daemonSet()));
    golden.expectNoOtherFiles();
    assertThat(provider.holding(seen, plan, texts))
        .containsExactly(Map.entry(Component.more("0-lo"), Set.of("cp-1", "cp-2")));
  }

  /** status.hostIP is IPv6 in some dual-stack clusters, and kube-vip does not start with that. */
  @Test
  void routerIdIsTheIpv4AddressOfEachNode() {
    // Given
    EndpointFacts seen = snapshot(ADDRESSES + BGP).build();
    BgpProvider provider = provider(seen.spec());

    // When
    Workload kubeVip =
        provider
            .workloads(seen.plan(), provider.texts(seen, seen.plan()), Plans.settings())
            .get(Component.more("0-lo"));

    // Then
    assertThat(Serialization.asYaml(kubeVip.daemonSet())).doesNotContain("status.hostIP");
    assertThat(kubeVip.configs().getFirst().getData())
        .containsOnlyKeys("cp-1.json", "cp-2.json")
        .containsEntry("cp-2.json", "{\"BGPConfig\": {\"RouterID\": \"192.0.2.12\"}}\n");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "virtualIPs: [{address: 203.0.113.5}]                  | ''",
        "virtualIPs: [{address: 192.0.2.100}]                  | is in a subnet of the nodes",
        "virtualIPs: [{address: 203.0.113.5, interface: eth0}] | spec.virtualIPs[0].interface",
        "virtualIPs: [{address: 203.0.113.5, preferredNode: cp-1}] | spec.virtualIPs[0].preferredNode",
      })
  void refusesWhatDoesNotWorkWithRouters(String addresses, String complaint) {
    // When
    EndpointFacts seen = snapshot(addresses + ", " + BGP).build();

    // Then
    assertThat(complaint(seen)).contains(complaint);
    assertThat(complaint(seen).isEmpty()).isEqualTo(complaint.isEmpty());
  }

  /** A router accepts only one session from each node. */
  @Test
  void refusesSecondResourceWithSameRouter() {
    // When
    EndpointFacts seen =
        snapshot("virtualIPs: [{address: 203.0.113.5}], " + BGP)
            .older("first", Specs.of("virtualIPs: [{address: 203.0.113.9}], " + BGP))
            .build();

    // Then
    assertThat(complaint(seen)).contains("names 192.0.2.", "Add the virtual IPs to first instead.");
  }

  private static String complaint(EndpointFacts seen) {
    return provider(seen.spec()).mayServe(seen) instanceof Verdict.Reject r ? r.message() : "";
  }

  private static BgpProvider provider(ControlPlaneEndpointSpec spec) {
    return new BgpProvider("kube-vip:v1.2.1", spec.kubeVip().bgp());
  }

  private static SnapshotBuilder snapshot(String fields) {
    return new SnapshotBuilder(Specs.of(fields))
        .nodes(List.of(Plans.node("1", "eth0"), Plans.node("2", "eth0")));
  }
}
