package dev.mainstay.operator.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Optional;

/**
 * Writes the status of a resource, and puts the result into the cache. Otherwise the next reconcile
 * may read the old status and act on it a second time. An {@link UpdateControl} would not tell the
 * reconciler of a conflict.
 */
public final class StatusWriter {
  /** When to reconcile again after a conflict. */
  public static final Duration AFTER_CONFLICT = Duration.ofMillis(500);

  private static final PatchContext PATCH =
      new PatchContext.Builder()
          .withPatchType(PatchType.SERVER_SIDE_APPLY)
          .withFieldManager(ServerSideApply.FIELD_MANAGER)
          .withForce(true)
          .build();

  private StatusWriter() {}

  /** Sends the status that {@code carrier} has, and returns the resource. */
  public static <P extends CustomResource<?, ?>> P apply(KubernetesClient client, P carrier) {
    fit((CustomResource<?, ?>) carrier);
    return client.resource(carrier).subresource("status").patch(PATCH);
  }

  private static <S> void fit(CustomResource<?, S> carrier) {
    carrier.setStatus(StatusLimits.fit(carrier.getStatus()));
  }

  /**
   * Writes the status that {@code carrier} has to {@code resource}.
   *
   * @return false if the resource has changed since it was read. Then nothing is written, because
   *     the status was decided from the old version.
   */
  public static <P extends CustomResource<?, ?>> boolean write(
      P resource, P carrier, Context<P> context) {
    carrier.getMetadata().setResourceVersion(resource.getMetadata().getResourceVersion());
    try {
      P written = apply(context.getClient(), carrier);
      context
          .eventSourceRetriever()
          .getControllerEventSource()
          .handleRecentResourceUpdate(ResourceID.fromResource(resource), written, resource);
      return true;
    } catch (KubernetesClientException e) {
      if (ServerSideApply.isConflict(e)) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Writes the status that {@code decided} asks for, if any.
   *
   * @return what is left for JOSDK: when to reconcile again
   */
  public static <P extends CustomResource<?, ?>> UpdateControl<P> writeIfRequested(
      UpdateControl<P> decided, P resource, Context<P> context) {
    Optional<P> carrier = decided.getResource();
    if (!decided.isPatchStatus() || carrier.isEmpty()) {
      return decided;
    }
    UpdateControl<P> done = UpdateControl.noUpdate();
    if (!write(resource, carrier.get(), context)) {
      return done.rescheduleAfter(AFTER_CONFLICT);
    }
    decided.getScheduleDelay().ifPresent(done::rescheduleAfter);
    return done;
  }

  /**
   * Metadata for writing a status with server-side apply. It contains the uid, so the API server
   * answers 409 if the object was replaced by a new one of the same name. It contains nothing else,
   * because server-side apply takes ownership of every field that is sent.
   */
  public static ObjectMeta identity(HasMetadata object) {
    return new ObjectMetaBuilder()
        .withName(object.getMetadata().getName())
        .withUid(object.getMetadata().getUid())
        .build();
  }
}
