package dev.mainstay.operator.kube;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.javaoperatorsdk.operator.processing.event.source.filter.OnUpdateFilter;
import java.util.List;
import java.util.Optional;

/**
 * Starts a reconcile for each change of a resource except those of its status. JOSDK's own filter
 * looks at the generation, which stays the same when an annotation asks for a switchover.
 */
public final class NotOnlyStatus implements OnUpdateFilter<HasMetadata> {
  @Override
  public boolean accept(HasMetadata now, HasMetadata before) {
    return !withoutVersion(now).equals(withoutVersion(before)) || isWithdrawn(now);
  }

  /** The write of a {@link StaleStatusReporter} may arrive after this replica has begun to lead. */
  private static boolean isWithdrawn(HasMetadata resource) {
    return resource instanceof ControlPlaneEndpoint endpoint
        && Optional.ofNullable(endpoint.getStatus()).map(status -> status.conditions()).stream()
            .flatMap(List::stream)
            .filter(c -> c.type().equals(ConditionType.READY.text()))
            .anyMatch(c -> c.reason().equals(EndpointReason.NO_OPERATOR_LEADS.text()));
  }

  private static ObjectMeta withoutVersion(HasMetadata resource) {
    return resource.getMetadata().edit().withResourceVersion(null).withManagedFields().build();
  }
}
