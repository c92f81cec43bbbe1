package dev.mainstay.operator.runtime.reconcile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.status.EndpointReason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether the CRDs in the cluster are older than this operator. The API server drops fields
 * of a spec that they lack, and refuses a status that has one.
 *
 * @param withPools whether the operator serves AddressPools, and may read them.
 */
public record CrdCheck(
    KubernetesClient client, EventRecorder events, ObjectMapper json, boolean withPools) {
  private static final Logger LOG = LoggerFactory.getLogger(CrdCheck.class);
  private static final String PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";

  /** Logs which CRD is too old, and records an Event for each of its resources. */
  void check() {
    check(ControlPlaneEndpoint.class);
    check(EtcdTopology.class);
    if (withPools) {
      check(AddressPool.class);
    }
  }

  private <T extends CustomResource<?, ?>> void check(Class<T> kind) {
    String name = CustomResource.getCRDName(kind);
    definition(name)
        .flatMap(crd -> complaint(name, missing(crd, fields(name))))
        .ifPresent(
            text -> {
              LOG.warn(text);
              client.resources(kind).list().getItems().forEach(r -> warn(r, text));
            });
  }

  private void warn(HasMetadata resource, String text) {
    events.warning(resource, EndpointReason.DEFINITION_OUTDATED, text);
  }

  /** Empty if the API server does not have it. */
  private Optional<JsonNode> definition(String name) {
    String text = client.raw(PATH + name);
    try {
      return text == null ? Optional.empty() : Optional.of(json.readTree(text));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the API server answers in JSON", e);
    }
  }

  static Optional<String> complaint(String name, List<String> missing) {
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("CustomResourceDefinition %s is older than this operator. It lacks %s%s, so the API server"
                    + " does not store that, and the status may no longer be updated. Apply the CRDs of"
                    + " the operator's release; its"
                    + " chart does that with crds.enabled=true. Then apply your resources again.")
                .formatted(
                    name,
                    missing.getFirst(),
                    missing.size() == 1
                        ? ""
                        : " and %d other fields".formatted(missing.size() - 1)));
  }

  /** The fields that a definition lacks. {@code fields}: paths like {@code spec.port}. */
  static List<String> missing(JsonNode definition, List<String> fields) {
    JsonNode schema = definition.at("/spec/versions/0/schema/openAPIV3Schema");
    return fields.stream().filter(field -> !has(schema, field)).toList();
  }

  private static boolean has(JsonNode schema, String field) {
    JsonNode at = schema;
    for (String name : field.split("\\.", -1)) {
      at = (at.has("items") ? at.path("items") : at).path("properties").path(name);
    }
    return !at.isMissingNode();
  }

  /** All fields of a kind. {@code CrdGoldenTest} keeps the list up to date. */
  static List<String> fields(String name) {
    try (var lines =
        new BufferedReader(
            new InputStreamReader(
                Objects.requireNonNull(
                    ControlPlaneEndpoint.class.getResourceAsStream(name + ".fields")),
                StandardCharsets.UTF_8))) {
      return lines.lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
