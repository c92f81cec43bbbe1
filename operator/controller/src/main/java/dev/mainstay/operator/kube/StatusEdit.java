package dev.mainstay.operator.kube;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.operator.status.Reason;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;

/**
 * A change to the status of a resource of any kind. The rest of the status stays: it has the ports,
 * the backups and the permit of a drain.
 */
record StatusEdit(KubernetesClient client, CustomResource<?, ?> resource, ObjectNode status) {
  static StatusEdit of(KubernetesClient client, CustomResource<?, ?> resource) {
    ObjectNode copy = client.getKubernetesSerialization().convertValue(resource, ObjectNode.class);
    return new StatusEdit(client, resource, copy.withObjectProperty("status"));
  }

  List<Condition> conditions() {
    return List.of(
        client
            .getKubernetesSerialization()
            .convertValue(status.withArrayProperty("conditions"), Condition[].class));
  }

  /** Scripts read these fields of an EtcdTopology before they take a node down. */
  void forbidDisruption(Reason reason, String message) {
    if (status.get("disruption") instanceof ObjectNode disruption) {
      disruption.put("allowed", false).put("reason", reason.text()).put("message", message);
      disruption.putArray("nodes");
    }
    status
        .findParents("safeToDisrupt")
        .forEach(member -> ((ObjectNode) member).put("safeToDisrupt", false));
  }

  /** Returns false, and writes nothing, if the resource has changed since it was read. */
  boolean write(List<Condition> conditions) {
    status.putPOJO("conditions", conditions);
    ObjectMeta identity = StatusWriter.identity(resource);
    identity.setResourceVersion(resource.getMetadata().getResourceVersion());
    var json = client.getKubernetesSerialization();
    try {
      StatusWriter.apply(
          client,
          json.convertValue(Map.of("metadata", identity, "status", status), resource.getClass()));
      return true;
    } catch (KubernetesClientException e) {
      if (ServerSideApply.isConflict(e)) {
        return false;
      }
      throw e;
    }
  }
}
