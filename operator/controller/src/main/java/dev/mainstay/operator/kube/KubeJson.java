package dev.mainstay.operator.kube;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Reads and writes the JSON of the Kubernetes client.
 *
 * <p>By default, the client loads the classes of all kinds of Kubernetes with the first event of a
 * watch, because it chooses the class by the kind in the event. This one knows only a few. An
 * object of another kind is a generic one at first, and the client then converts it to the class
 * that the watch is for.
 */
public final class KubeJson extends KubernetesSerialization {
  private static final Map<Class<?>, Supplier<HasMetadata>> LARGE_KINDS =
      Map.of(Pod.class, Pod::new, DaemonSet.class, DaemonSet::new);

  private final ObjectMapper mapper;

  /**
   * The managed fields are most of a pod, and nothing here reads them. The API server keeps them if
   * an object is written without.
   */
  @JsonIgnoreProperties("managedFields")
  private interface WithoutManagedFields {}

  public KubeJson() {
    this(new ObjectMapper());
  }

  private KubeJson(ObjectMapper mapper) {
    super(mapper, false);
    this.mapper = mapper;
    // The CRDs may be newer than this operator, and one such object would fail the whole list.
    mapper.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    mapper.addMixIn(ObjectMeta.class, WithoutManagedFields.class);
    registerKubernetesResource(Status.class); // the client looks for it when a watch fails
    registerKubernetesResource(Lease.class); // changes every two seconds
  }

  /**
   * Every watch gets a bookmark once a minute: an object with a version and nothing else. To
   * convert it, Jackson would learn all that {@link #forget} has dropped.
   */
  @Override
  public <T> T convertValue(Object value, Class<T> type) {
    Supplier<HasMetadata> empty = LARGE_KINDS.get(type);
    if (empty != null
        && value instanceof GenericKubernetesResource bookmark
        && bookmark.getMetadata().getName() == null) {
      HasMetadata converted = empty.get();
      converted.setMetadata(bookmark.getMetadata());
      return type.cast(converted);
    }
    return super.convertValue(value, type);
  }

  /**
   * Forgets what it knows about classes. It learns that again when it needs it, in some
   * milliseconds. A DaemonSet with its pods has hundreds of classes, and the leader reads and
   * writes one only during a roll-out.
   */
  public void forget() {
    mapper.clearCaches();
  }
}
