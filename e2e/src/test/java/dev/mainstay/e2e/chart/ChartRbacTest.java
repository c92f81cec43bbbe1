package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the rights of the operator with this list. Whoever adds or removes a right has to change
 * the list and give a reason.
 */
class ChartRbacTest {
  private static final String BUDGETS =
      "mainstay-system: policy/poddisruptionbudgets get,list,create,delete";
  private static final String ETCD_PODS = "kube-system: /pods get";
  private static final List<String> ALLOWED =
      List.of(
          "cluster: mainstay.dev/controlplaneendpoints get,list,watch",
          "cluster: mainstay.dev/etcdtopologies get,list,watch",
          "cluster: mainstay.dev/controlplaneendpoints patch",
          "cluster: mainstay.dev/controlplaneendpoints/status patch",
          "cluster: mainstay.dev/etcdtopologies/status patch",
          "cluster: mainstay.dev/addresspools list",
          "cluster: mainstay.dev/addresspools/status patch",
          "cluster: /nodes get,list,watch",
          "cluster: apiextensions.k8s.io/customresourcedefinitions[controlplaneendpoints.mainstay.dev,etcdtopologies.mainstay.dev] get",
          "cluster: networking.k8s.io/servicecidrs list",
          "mainstay-system: apps/daemonsets get,list,watch,create,patch,delete",
          "mainstay-system: /configmaps get,list,watch,create,patch,delete",
          "mainstay-system: /pods get,list,watch,patch,delete",
          BUDGETS,
          ETCD_PODS,
          "mainstay-system: /pods create",
          "mainstay-system: /secrets create",
          "mainstay-system: /secrets[mainstay-status-token] get,list,watch,patch",
          "mainstay-system: /secrets[mainstay-status-digests] get,patch",
          "mainstay-system: /events list",
          "mainstay-system: coordination.k8s.io/leases create",
          "mainstay-system: coordination.k8s.io/leases[mainstay] get,patch",
          "mainstay-system: coordination.k8s.io/leases get,update,delete",
          "default: discovery.k8s.io/endpointslices list",
          "default: /services[kubernetes] get",
          "default: /events create",
          "kube-system: /configmaps[kubeadm-config,kube-proxy] get",
          "kube-system: coordination.k8s.io/leases[plndr-cp-lock] get",
          "kube-public: /configmaps[cluster-info] get");

  private final List<JsonNode> objects = Chart.render(Map.of());

  @Test
  void operatorHasExactlyAllowedRights() {
    // When
    List<String> granted = granted(objects);

    // Then
    assertThat(granted).containsExactlyInAnyOrderElementsOf(ALLOWED);
    assertThat(granted).noneMatch(r -> r.contains("*"));
    assertThat(granted).noneMatch(r -> r.startsWith("cluster:") && r.contains("secrets"));
  }

  @Test
  void kubernetesServiceAddsRightsOnlyForObjectsOfThatService() {
    // When
    List<JsonNode> enabled = Chart.render(Map.of("kubernetesService.enabled", true));

    // Then
    assertThat(granted(enabled))
        .containsAll(ALLOWED)
        .filteredOn(right -> !ALLOWED.contains(right))
        .containsExactly(
            "default: /endpoints[kubernetes] get,create,patch",
            "default: discovery.k8s.io/endpointslices[kubernetes] get,create,patch",
            "default: discovery.k8s.io/endpointslices[kubernetes-mainstay] create,patch,delete");
  }

  @Test
  void eachOptOutTakesItsRightAway() {
    Map.of("maintenance.enabled", BUDGETS, "backup.enabled", ETCD_PODS)
        .forEach(
            (value, right) ->
                assertThat(granted(Chart.render(Map.of(value, false))))
                    .containsExactlyInAnyOrderElementsOf(
                        ALLOWED.stream().filter(other -> !other.equals(right)).toList()));
  }

  @Test
  void offsiteStoreAddsOnlyTheRightToReadItsSecret() {
    // When
    List<JsonNode> enabled = Chart.render(Map.of("backup.secrets[0]", "bucket"));

    // Then
    assertThat(granted(enabled))
        .filteredOn(right -> !ALLOWED.contains(right))
        .containsExactly("mainstay-system: /secrets[bucket] get");
  }

  @Test
  void addressPoolsWriteNothingOfAServiceButItsStatus() {
    // When
    List<JsonNode> enabled = Chart.render(Map.of("addressPools.enabled", true));

    // Then
    assertThat(granted(enabled))
        .containsAll(ALLOWED)
        .filteredOn(right -> !ALLOWED.contains(right))
        .containsExactly(
            "cluster: mainstay.dev/addresspools get,watch,patch",
            "cluster: /services get,list,watch",
            "cluster: /services/status patch",
            "cluster: discovery.k8s.io/endpointslices list,watch",
            "cluster: /events create",
            "cluster: apiextensions.k8s.io/customresourcedefinitions[addresspools.mainstay.dev] get",
            "cluster: admissionregistration.k8s.io/validatingadmissionpolicies[mainstay-reserved-ports] get",
            "cluster: admissionregistration.k8s.io/validatingadmissionpolicybindings[mainstay-reserved-ports] get");
  }

  private static List<String> granted(List<JsonNode> objects) {
    return Stream.of("ClusterRole", "Role")
        .flatMap(kind -> Chart.ofKind(objects, kind).stream())
        .filter(role -> !isKubeVips(role) && !role.at("/metadata/name").asText().endsWith("-view"))
        .flatMap(ChartRbacTest::rights)
        .toList();
  }

  /** kube-vip can change the nodes' network, so it gets no more of the API than it needs. */
  @Test
  void kubeVipMayOnlyUseLeasesOfItsNamespace() {
    assertThat(
            Chart.ofKind(objects, "Role").stream()
                .filter(ChartRbacTest::isKubeVips)
                .flatMap(ChartRbacTest::rights))
        .containsExactly("mainstay-system: coordination.k8s.io/leases get,create,update");
  }

  @Test
  void whoeverMayViewTheClusterMayReadTheResources() {
    // When
    Stream<JsonNode> roles =
        Chart.ofKind(objects, "ClusterRole").stream()
            .filter(
                role ->
                    role.at("/metadata/labels/rbac.authorization.k8s.io~1aggregate-to-view")
                        .asBoolean());

    // Then
    assertThat(roles.flatMap(ChartRbacTest::rights))
        .containsExactly(
            "cluster: mainstay.dev/controlplaneendpoints get,list,watch",
            "cluster: mainstay.dev/etcdtopologies get,list,watch",
            "cluster: mainstay.dev/addresspools get,list,watch");
  }

  @Test
  void leasesOfBothAccountsHaveThePriorityOfLeaderElection() {
    // When
    JsonNode schema = Chart.one(objects, "FlowSchema");

    // Then
    assertThat(schema.at("/spec/priorityLevelConfiguration/name").asText())
        .isEqualTo("leader-election");
    assertThat(schema.at("/spec/rules/0/subjects").findValuesAsText("name"))
        .containsExactly("mainstay", "mainstay-kube-vip");
    assertThat(schema.at("/spec/rules/0/resourceRules").valueStream().flatMap(r -> rights("", r)))
        .containsExactly("coordination.k8s.io/leases *");
    assertThat(schema.at("/metadata/annotations/helm.sh~1resource-policy").asText())
        .isEqualTo("keep");
  }

  private static boolean isKubeVips(JsonNode object) {
    return object.at("/metadata/name").asText().equals("mainstay-kube-vip");
  }

  @Test
  void onlyOperatorAccountHasRights() {
    // When
    List<JsonNode> bindings =
        Stream.of("ClusterRoleBinding", "RoleBinding")
            .flatMap(kind -> Chart.ofKind(objects, kind).stream())
            .filter(binding -> !isKubeVips(binding))
            .toList();

    // Then
    assertThat(bindings).hasSize(5);
    assertThat(bindings)
        .allSatisfy(
            binding ->
                assertThat(binding.path("subjects").toString())
                    .isEqualTo(
                        """
                        [{"kind":"ServiceAccount","name":"mainstay","namespace":"mainstay-system"}]\
                        """));
    assertThat(bindings.stream().map(ChartRbacTest::scopeAndRole))
        .containsExactlyInAnyOrder(
            "cluster: ClusterRole mainstay",
            "mainstay-system: Role mainstay",
            "default: Role mainstay-apiserver",
            "kube-system: Role mainstay-endpoint",
            "kube-public: Role mainstay-endpoint");
  }

  private static String scopeAndRole(JsonNode binding) {
    JsonNode role = binding.path("roleRef");
    return scope(binding) + role.path("kind").asText() + " " + role.path("name").asText();
  }

  private static String scope(JsonNode object) {
    return object.at("/metadata/namespace").asText("cluster") + ": ";
  }

  private static Stream<String> rights(JsonNode role) {
    return role.path("rules").valueStream().flatMap(rule -> rights(scope(role), rule));
  }

  private static Stream<String> rights(String scope, JsonNode rule) {
    String names =
        rule.has("resourceNames")
            ? "[" + String.join(",", Chart.texts(rule.path("resourceNames"))) + "]"
            : "";
    String verbs = String.join(",", Chart.texts(rule.path("verbs")));
    return Chart.texts(rule.path("apiGroups")).stream()
        .flatMap(
            group ->
                Chart.texts(rule.path("resources")).stream()
                    .map(resource -> scope + group + "/" + resource + names + " " + verbs));
  }
}
