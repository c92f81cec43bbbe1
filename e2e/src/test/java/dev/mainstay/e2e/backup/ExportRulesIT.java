package dev.mainstay.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.RequiresDocker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.MountableFile;

/** What {@code restore export} makes of single objects, with the jq and awk of a lab node. */
@RequiresDocker
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExportRulesIT {
  private static final String RULES =
      "operator/protocol/src/main/resources/dev/mainstay/operator/protocol/restore/16-export-rules.sh";

  /** Prints the name and the content of each written file. */
  private static final String EXPORT =
      """
      . /rules.sh; cd "$(mktemp -d)"; mkdir work cluster left-out
      objects() { jq -n '{apiVersion: "v1", metadata: {name: "a", uid: "1"}} * ('"$1)"; }
      objects '{spec: {selector: {app: "a"}}}' >work/services
      objects '{kind: "PersistentVolume", spec: ({claimRef: {uid: "1"}, persistentVolumeReclaimPolicy: "Delete"},
        {claimRef: {uid: "2"}, persistentVolumeReclaimPolicy: "Retain"})}' >work/volumes
      objects '{apiVersion: "apps/v1", kind: "Deployment", metadata: ({}, {uid: "2", deletionTimestamp: "now"})}' >work/workloads
      objects "$0" | write_objects . false
      rm work/services work/volumes work/workloads
      find . -type f -print -exec cat {} ';'
      """;

  private final GenericContainer<?> node = new GenericContainer<>("mainstay/lab-node:dev");

  @BeforeAll
  void start() {
    node.withCreateContainerCmdModifier(c -> c.withEntrypoint("sleep", "600"))
        .withCopyFileToContainer(
            MountableFile.forHostPath(Checkout.root().resolve(RULES)), "/rules.sh")
        .start();
  }

  @AfterAll
  void stop() {
    node.stop();
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # KIND | FIELDS | THE RESULT HAS | AND LACKS
          Secret | metadata: {ownerReferences: [{apiVersion: "example.com/v1", kind: "Db", controller: true}]} | ./20-secret_a | owner
          ConfigMap | metadata: {ownerReferences: [{apiVersion: "example.com/v1", kind: "Db", controller: true}]} | belongs to its Db | ./20-
          ConfigMap | metadata: {ownerReferences: [{apiVersion: "example.com/v1", kind: "Db"}]} | ./20-configmap_a | owner
          ConfigMap | metadata: {deletionTimestamp: "now"} | was being deleted | ./20-
          PersistentVolumeClaim | spec: {volumeName: "a"} | DOES NOT HAVE THE DATA | volumeName
          PersistentVolumeClaim | metadata: {uid: "2"} | ./cluster/persistentvolume_a | "uid": "2"
          PersistentVolumeClaim | metadata: {uid: "2", deletionTimestamp: "now"} | "volumeName": "a" | left-out
          PersistentVolumeClaim | spec: {dataSource: {}}, status: {phase: "Pending"} | dataSource | THE DATA
          PersistentVolumeClaim | spec: {volumeName: "a"} | claim 20-persistentvolumeclaim_a.json '1' | cluster/
          PersistentVolumeClaim | status: {phase: "Pending"} | claim 20-persistentvolumeclaim_a.json '1' | cluster/
          PersistentVolumeClaim | metadata: {uid: "2"} | volume cluster/persistentvolume_a.json '2' | claim 20-
          Service | spec: {clusterIP: "None"} | "clusterIP": "None" | note
          Service | spec: {clusterIP: "10.0.0.1", ports: [{nodePort: 30001}]} | node ports (30001) | 10.0.0.1
          Endpoints | subsets: [] | recreates it | ./60-
          Endpoints | metadata: {name: "manual"} | ./60-endpoints_manual | left-out
          Pod | spec: {nodeName: "scheduled"} | ./40-pod_a | scheduled
          Pod | status: {phase: "Succeeded"} | had finished | ./40-
          ServiceAccount | metadata: {name: "default"} | recreates it | default_account
          ServiceAccount | metadata: {name: "default"}, automountServiceAccountToken: false | default_account | ./20-
          Job | apiVersion: "example.com/v1" | ./60-job_a | left-out
          Widget | items: [] | Widget a: NOT RESTORED | work/made
          Widget | spec: {items: []} | ./work/made | left-out
          Widget | metadata: {name: ("a:b", "a b")} | ./60-widget_a_b_2.json | _3.json
          Widget | metadata: {name: ("a" * 253)} | aaa.json | left-out
          Widget | metadata: {name: "../a\\nbefore b", deletionTimestamp: "now"} | widget_.._a_before_b | work/before
          ReplicaSet | apiVersion: "apps/v1", metadata: {ownerReferences: [{apiVersion: "apps/v1", kind: "Deployment", uid: "1", controller: true}]} | revision_of 65-replicaset_a.json 70-deployment_a.json | left-out
          ReplicaSet | apiVersion: "apps/v1", metadata: {ownerReferences: [{apiVersion: "apps/v1", kind: "Deployment", uid: "2", controller: true}]} | its Deployment is left out | ./65-
          StatefulSet | apiVersion: "apps/v1", status: {currentRevision: "1", updateRevision: "2", replicas: 3} | rollout was not complete | left-out
          DaemonSet | apiVersion: "apps/v1", status: {updatedNumberScheduled: 3, desiredNumberScheduled: 3} | ./70-daemonset_a | note
          Pod | metadata: {ownerReferences: [{apiVersion: "apps/v1", kind: "ReplicaSet", uid: "1", controller: true}]} | recreates it | note
          Pod | metadata: {ownerReferences: [{apiVersion: "example.com/v1", kind: "StatefulSet", uid: "1", controller: true}]} | may only have adopted it | recreates
          Widget | metadata: {ownerReferences: [{apiVersion: "apps/v1", kind: "Deployment", uid: "1", controller: true}]} | may only have adopted it | recreates
          VolumeSnapshot | apiVersion: "snapshot.storage.k8s.io/v1", spec: {source: {persistentVolumeClaimName: "data"}}, status: {boundVolumeSnapshotContentName: "c-1"} | VolumeSnapshotContent c-1 | ./60-
          VolumeSnapshot | apiVersion: "snapshot.storage.k8s.io/v1", spec: {source: {persistentVolumeClaimName: "data"}}, status: {boundVolumeSnapshotContentName: "c-1"} | "volumeSnapshotContentName": "c-1" | ClaimName
          ConfigMap | metadata: {managedFields: [{operation: "Apply"}, {subresource: "status"}]} | Apply | status
          ConfigMap | metadata: {managedFields: [{operation: "Update"}]} | ./20-configmap_a | managedFields
          Service | spec: {clusterIP: "10.0.0.1"}, metadata: {managedFields: [{fieldsV1: {"f:spec": {"f:clusterIP": {}}}}]} | 10.0.0.1 | ./30-
          """)
  void objectIsCleanedOrLeftOut(String kind, String fields, String has, String lacks)
      throws Exception {
    // When
    var result =
        node.execInContainer(
            "bash", "-euo", "pipefail", "-c", EXPORT, "{kind: \"%s\", %s}".formatted(kind, fields));

    // Then
    assertThat(result.getStderr()).isEmpty();
    assertThat(result.getStdout()).contains(has).doesNotContain(lacks);
  }
}
