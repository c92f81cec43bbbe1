package dev.mainstay.operator.kube;

import dev.mainstay.operator.status.RootCause;
import io.fabric8.kubernetes.client.KubernetesClientException;

/** Describes a failed request to the API server, for a condition. */
public final class ApiError {
  private ApiError() {}

  /** The API server's own words, or the root cause if it has not answered. */
  public static String message(KubernetesClientException e) {
    return e.getStatus() == null ? RootCause.of(e) : String.valueOf(e.getStatus().getMessage());
  }
}
