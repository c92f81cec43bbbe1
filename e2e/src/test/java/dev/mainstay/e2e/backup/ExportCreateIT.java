package dev.mainstay.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.ApiServerContainer;
import dev.mainstay.e2e.lab.RequiresDocker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.MountableFile;

/** What the {@code create.sh} of an export creates, with a lab node's kubectl and an API server. */
@RequiresDocker
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExportCreateIT {
  private static final String SOURCES =
      "operator/protocol/src/main/resources/dev/mainstay/operator/protocol/restore";

  /** Both kinds keep unknown fields. Gadget had a namespace when the backup was taken. */
  private static final String CLUSTER =
      """
      kubectl config set-cluster lab --server https://127.0.0.1:6443 --insecure-skip-tls-verify
      kubectl config set-credentials lab --token "$TOKEN"
      kubectl config set-context lab --cluster lab --user lab
      kubectl config use-context lab
      kubectl create namespace shop
      kubectl create namespace other
      jq -n '["Widget", "Namespaced"], ["Gadget", "Cluster"] | (.[0] | ascii_downcase + "s") as $plural
        | {apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", metadata: {name: "\\($plural).example.com"},
           spec: {group: "example.com", scope: .[1], names: {kind: .[0], plural: $plural}, versions: [{name: "v1",
             served: true, storage: true, schema: {openAPIV3Schema: {type: "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}' |
        kubectl create -f -
      until kubectl get widgets,gadgets; do ((SECONDS < 60)); sleep 0.2; done
      """;

  /** Exports the Widget "plain", and an object "odd" with more fields. */
  private static final String EXPORT =
      """
      kubectl delete widgets --all -n shop --wait=false >/dev/null
      . /restore/16-export-rules.sh; . /restore/17-export-create.sh
      cd "$(mktemp -d)"; mkdir work cluster left-out; touch work/{services,volumes,workloads,before}
      jq -n '{apiVersion: "v1", kind: "ConfigMap", metadata: {name: "planted", namespace: "other"}} as $map
        | {apiVersion: "rbac.authorization.k8s.io/v1", kind: "ClusterRole", metadata: {name: "planted"}} as $role
        | {apiVersion: "example.com/v1", kind: "Widget", metadata: {name: "odd", namespace: "shop"}} as $odd
        | ($odd | .metadata.name = "plain"), $odd + {%s}' | write_objects . false
      create_script work/before >create.sh
      %s
      sh create.sh
      """;

  private static final String OBJECTS =
      "kubectl get widgets,gadgets,configmaps,clusterroles -A -o name | grep -E '/(plain|odd|planted)$'";
  private static final String PLAIN = "widget.example.com/plain";

  private ApiServerContainer server;
  private final GenericContainer<?> node = new GenericContainer<>("mainstay/lab-node:dev");

  @BeforeAll
  void start() throws Exception {
    server = new ApiServerContainer();
    server.start();
    node.withCreateContainerCmdModifier(c -> c.withEntrypoint("sleep", "600"))
        .withNetworkMode("container:" + server.getContainerId())
        .withEnv("TOKEN", server.config().getOauthToken())
        .withEnv("KUBECONFIG", "/tmp/kubeconfig")
        .withCopyFileToContainer(
            MountableFile.forHostPath(Checkout.root().resolve(SOURCES)), "/restore")
        .start();
    ExecResult made = run(CLUSTER);
    assertThat(made.getExitCode()).as(made.getStderr()).isZero();
  }

  @AfterAll
  void stop() {
    node.stop();
    server.stop();
  }

  @ParameterizedTest(name = "{0}; {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # FIELDS       | THE USER RUNS   | NOT RESTORED
          items: [$map]  | true            | left-out/widget_odd.json: it has the field items
          items: [$role] | mv left-out/* . | widget_odd.json: it has the field items
          items: [$odd]  | mv left-out/* . | widget_odd.json: it has the field items
          items: null    | mv left-out/* . | widget_odd.json: it has the field items
          kind: "Gadget" | true            | 60-gadget_odd.json: kubectl would create Gadget odd, and not Gadget shop/odd
          """)
  void objectThatKubectlReadsAsAnotherIsNotRestored(String fields, String user, String problem)
      throws Exception {
    // When
    ExecResult result = run(EXPORT.formatted(fields, user));

    // Then
    assertThat(run(OBJECTS).getStdout().lines()).containsExactly(PLAIN);
    assertThat(result.getStderr()).contains("NOT RESTORED", problem);
    assertThat(result.getExitCode()).isEqualTo(1);
  }

  /** The first case follows the advice of the message. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # FIELDS                                             | THE USER RUNS
          items: [$map]                                        | jq "del(.items)" left-out/* >odd.json; rm left-out/*
          Items: [$map], Metadata: $map.metadata, spec: {items: [$map]} | true
          """)
  void otherObjectIsCreatedAsItself(String fields, String user) throws Exception {
    // When
    ExecResult result = run(EXPORT.formatted(fields, user));

    // Then
    assertThat(run(OBJECTS).getStdout().lines()).containsExactly("widget.example.com/odd", PLAIN);
    assertThat(result.getExitCode()).as(result.getStderr()).isZero();
  }

  @Test
  void kindThatTheClusterLacksIsReportedInKubectlsWords() throws Exception {
    // When
    ExecResult result = run(EXPORT.formatted("kind: \"Gizmo\"", "true"));

    // Then
    assertThat(result.getStderr()).contains("60-gizmo_odd.json: ", "no matches for kind");
    assertThat(result.getExitCode()).isEqualTo(1);
  }

  private ExecResult run(String script) throws Exception {
    return node.execInContainer("bash", "-euo", "pipefail", "-c", script);
  }
}
