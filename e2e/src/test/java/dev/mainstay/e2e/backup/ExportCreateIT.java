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

  /**
   * Exports a claim whose volume was not retained, and creates that volume as it is now. No
   * controller runs, so nothing is bound. "without VERB" runs create.sh with a kubectl that fails.
   */
  private static final String CLAIM =
      """
      . /restore/16-export-rules.sh; . /restore/17-export-create.sh
      cd "$(mktemp -d)"; mkdir work cluster left-out bin; touch work/{services,volumes,workloads,before}
      export name=data-$RANDOM$RANDOM
      jq -n '{apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: {name: env.name, namespace: "shop", uid: env.name},
        spec: {accessModes: ["ReadWriteOnce"], resources: {requests: {storage: "1Gi"}}}, status: {phase: env.phase}}' | write_objects . false
      create_script work/before >create.sh
      jq -n '{apiVersion: "v1", kind: "PersistentVolume", metadata: {name: env.name}, spec: {accessModes: ["ReadWriteOnce"],
        capacity: {storage: "1Gi"}, hostPath: {path: "/data"}, persistentVolumeReclaimPolicy: "Retain",
        claimRef: {namespace: "shop", name: env.name, uid: env.name}}}' | kubectl create -f - >&2
      volume() { kubectl patch pv $name --type merge -p "$@"; }
      without() {
        printf '#!/bin/sh\\ncase "$*" in *"%s"*) exit 1 ;; esac; exec %s "$@"' "$1" "$(command -v kubectl)" >bin/kubectl
        chmod +x bin/kubectl; PATH=$PWD/bin:$PATH sh create.sh
      }
      volume 'status: {phase: Released}' --subresource status >&2
      status=0; eval "$user" >&2 || status=$?
      kubectl get -n shop pv/$name pvc/$name --ignore-not-found -o json | jq -j --arg status $status '(.items // [.]) as [$volume, $claim]
        | "exit \\($status), claim \\(if $claim then {(env.name): "on it"}[$claim.spec.volumeName // ""] // "empty" else "absent" end)"
          + ", volume \\(if $volume.spec.claimRef.uid then "untouched" else "freed" end)"'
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

  @ParameterizedTest(name = "{0}; {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # IN THE BACKUP | THE USER RUNS | RESULT
          Bound   | sh create.sh; sh create.sh | exit 0, claim on it, volume freed
          Pending | sh create.sh | exit 0, claim on it, volume freed
          Bound   | without patch | exit 1, claim on it, volume untouched
          Bound   | without patch; sh create.sh | exit 0, claim on it, volume freed
          Bound   | without create; sh create.sh | exit 0, claim on it, volume freed
          Bound   | without "get persistentvolumes" | exit 1, claim absent, volume untouched
          Bound   | kubectl create -f 20-*; sh create.sh | exit 1, claim empty, volume untouched
          Bound   | volume "spec: {claimRef: {uid: other}}"; sh create.sh | exit 0, claim empty, volume untouched
          Bound   | volume "spec: {persistentVolumeReclaimPolicy: Delete}"; sh create.sh | exit 0, claim empty, volume untouched
          Bound   | kubectl delete pv $name --wait=false; sh create.sh | exit 0, claim empty, volume untouched
          Bound   | volume "status: {phase: Bound}" --subresource status; sh create.sh | exit 1, claim on it, volume untouched
          """)
  void claimGetsOnlyTheVolumeThatWasRetainedForIt(String phase, String user, String expected)
      throws Exception {
    // When
    ExecResult result = run("export phase=%s user='%s'\n".formatted(phase, user) + CLAIM);

    // Then
    assertThat(result.getStdout()).as(result.getStderr()).isEqualTo(expected);
  }

  private ExecResult run(String script) throws Exception {
    return node.execInContainer("bash", "-euo", "pipefail", "-c", script);
  }
}
