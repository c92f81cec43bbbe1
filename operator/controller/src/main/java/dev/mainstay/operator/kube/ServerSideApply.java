package dev.mainstay.operator.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** How the operator writes objects to the API server. */
public final class ServerSideApply {
  /** The API server records under this name which fields the operator owns. */
  public static final String FIELD_MANAGER = "mainstay";

  private ServerSideApply() {}

  /** Creates or updates the object and takes over fields that somebody else has set. */
  public static <T extends HasMetadata> T apply(KubernetesClient client, T object) {
    return client.resource(object).fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
  }

  /** Whether the API server refused a write because the object has changed since it was read. */
  public static boolean isConflict(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_CONFLICT;
  }
}
