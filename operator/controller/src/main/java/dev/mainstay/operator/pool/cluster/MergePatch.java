package dev.mainstay.operator.pool.cluster;

import dev.mainstay.operator.kube.ServerSideApply;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Changes an object only if it is still as it was read. Unlike server-side apply, a merge patch
 * also removes what another controller has written, such as the address of a former load balancer.
 */
final class MergePatch {
  private static final PatchContext MERGE =
      new PatchContext.Builder()
          .withPatchType(PatchType.JSON_MERGE)
          .withFieldManager(ServerSideApply.FIELD_MANAGER)
          .build();

  private MergePatch() {}

  static <T extends HasMetadata> T status(KubernetesClient client, T read, Object status) {
    Map<String, Object> patch = Map.of("metadata", version(read), "status", status);
    return client
        .resource(read)
        .subresource("status")
        .patch(MERGE, client.getKubernetesSerialization().asJson(patch));
  }

  static <T extends HasMetadata> T finalizers(
      KubernetesClient client, T read, List<String> finalizers) {
    Map<String, Object> metadata = new HashMap<>(version(read));
    metadata.put("finalizers", finalizers);
    return client
        .resource(read)
        .patch(MERGE, client.getKubernetesSerialization().asJson(Map.of("metadata", metadata)));
  }

  /** Whether the object has changed or is gone. Its informer then starts another round. */
  static boolean isOutdated(KubernetesClientException e) {
    return ServerSideApply.isConflict(e) || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
  }

  private static Map<String, Object> version(HasMetadata read) {
    return Map.of("resourceVersion", read.getMetadata().getResourceVersion());
  }
}
