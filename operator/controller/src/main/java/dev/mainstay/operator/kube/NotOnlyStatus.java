package dev.mainstay.operator.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.javaoperatorsdk.operator.processing.event.source.filter.OnUpdateFilter;

/**
 * Starts a reconcile for each change of a resource except those of its status. JOSDK's own filter
 * looks at the generation, which stays the same when an annotation asks for a switchover.
 */
public final class NotOnlyStatus implements OnUpdateFilter<HasMetadata> {
  @Override
  public boolean accept(HasMetadata now, HasMetadata before) {
    return !withoutVersion(now).equals(withoutVersion(before));
  }

  private static ObjectMeta withoutVersion(HasMetadata resource) {
    return resource.getMetadata().edit().withResourceVersion(null).withManagedFields().build();
  }
}
