package dev.mainstay.api.v1alpha1;

import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Objects;

/**
 * Lets the {@link NodeSelector} in the property {@code input} have expressions, with or without
 * labels.
 */
public final class AllowExpressions implements SchemaCustomizer.Customizer {
  @Override
  public JSONSchemaProps apply(
      JSONSchemaProps props, String input, KubernetesSerialization serialization) {
    JSONSchemaProps selector =
        Objects.requireNonNull(props.getProperties().get(input), "no property " + input);
    selector.setRequired(List.of());
    selector.setXKubernetesValidations(List.of());
    return props;
  }
}
