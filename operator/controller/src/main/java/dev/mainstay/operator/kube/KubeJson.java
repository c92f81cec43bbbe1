package dev.mainstay.operator.kube;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolSpec;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/**
 * Reads and writes the JSON of the Kubernetes client.
 *
 * <p>By default, the client loads the classes of all kinds of Kubernetes with the first event of a
 * watch, because it chooses the class by the kind in the event. This one knows only Status. An
 * object of another kind is a generic one at first, and the client then converts it to the class
 * that the watch is for.
 */
public final class KubeJson extends KubernetesSerialization {
  /**
   * The managed fields are most of a pod, and nothing here reads them. The API server keeps them if
   * an object is written without.
   */
  @JsonIgnoreProperties("managedFields")
  private interface WithoutManagedFields {}

  private final ObjectMapper mapper;

  public KubeJson() {
    this(new ObjectMapper(parsers()));
  }

  private KubeJson(ObjectMapper mapper) {
    super(mapper, false);
    this.mapper = mapper;
    // The CRDs may be newer than this operator, and one such object would fail the whole list.
    mapper.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    mapper.addMixIn(ObjectMeta.class, WithoutManagedFields.class);
    mapper.registerModule(
        new SimpleModule()
            .addDeserializer(
                ControlPlaneEndpoint.class,
                new ResourceReader<>(
                    ControlPlaneEndpoint::new,
                    ControlPlaneEndpointSpec.class,
                    ControlPlaneEndpointStatus.class))
            .addDeserializer(
                EtcdTopology.class,
                new ResourceReader<>(
                    EtcdTopology::new, EtcdTopologySpec.class, EtcdTopologyStatus.class))
            .addDeserializer(
                AddressPool.class,
                new ResourceReader<>(
                    AddressPool::new, AddressPoolSpec.class, AddressPoolStatus.class)));
    registerKubernetesResource(Status.class); // the client looks for it when a watch fails
  }

  /**
   * Whoever writes an object chooses the keys of its labels and managed fields. Jackson would keep
   * them in a shared table, and would fail a whole list for one that is long or deeply nested. The
   * API server limits the size of an object already.
   */
  private static JsonFactory parsers() {
    return JsonFactory.builder()
        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNameLength(Integer.MAX_VALUE)
                .maxNestingDepth(Integer.MAX_VALUE)
                .build())
        .build();
  }

  /**
   * Reads the event of a registered kind straight into its class. The client would first copy the
   * text and build a tree of all fields, which takes many times the size of the object.
   */
  @Override
  public <T> T unmarshal(String text, Class<T> type) {
    if (type != WatchEvent.class) {
      return super.unmarshal(text, type);
    }
    try {
      var kind =
          getRegisteredKubernetesResource(
              field(text, "/object/apiVersion"), field(text, "/object/kind"));
      if (kind == null) {
        return super.unmarshal(text, type);
      }
      KubernetesResource object = mapper.readerFor(kind).at("/object").readValue(text);
      return type.cast(new WatchEvent(object, field(text, "/type")));
    } catch (JsonProcessingException e) {
      throw new KubernetesClientException("the event of a watch cannot be read", e);
    }
  }

  /** Reads only up to the field. The API server writes these fields first. */
  private String field(String text, String pointer) throws JsonProcessingException {
    return mapper.readerFor(String.class).at(pointer).readValue(text);
  }
}
