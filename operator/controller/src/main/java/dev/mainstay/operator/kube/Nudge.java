package dev.mainstay.operator.kube;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Instant;

/**
 * The change of a pod's annotation that makes the kubelet update its volumes at once instead of
 * after a minute. The value is the time, because the same value again would be no change.
 */
public final class Nudge {
  private Nudge() {}

  /** A pod that is gone needs none. */
  public static void send(KubernetesClient client, Pod pod, Instant now) {
    try {
      client
          .resource(pod)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(Labels.NUDGE, now));
    } catch (KubernetesClientException e) {
      if (!ServerSideApply.isConflict(e) && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }
}
