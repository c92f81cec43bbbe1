package dev.mainstay.operator.kube;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Optional;

/** Creates objects that a quota, a policy or a missing right may forbid. */
public final class Creation {
  private Creation() {}

  /**
   * Returns why the API server has refused the object; empty if one of its name exists now.
   *
   * @throws KubernetesClientException for an error that may pass by itself
   */
  public static Optional<String> attempt(Resource<?> object) {
    try {
      object.create();
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (ServerSideApply.isConflict(e)) {
        return Optional.empty();
      }
      if (e.getCode() / 100 != 4 || e.getCode() == 429 || e.getStatus() == null) {
        throw e;
      }
      return Optional.of(ApiError.message(e));
    }
  }
}
