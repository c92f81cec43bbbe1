package dev.mainstay.operator.vrrp.dataplane;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.config.ConfigHash;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import java.util.List;

/**
 * One DaemonSet and the immutable ConfigMaps that its pods read.
 *
 * @param templateHash of the pod template, which names image and configuration; the pods carry it
 */
public record Workload(DaemonSet daemonSet, List<ConfigMap> configs, String templateHash) {
  private static final ObjectMapper JSON = new ObjectMapper();

  public Workload {
    configs = List.copyOf(configs);
  }

  /**
   * Marks the template with its own hash, so that a pod shows which template it was made from. The
   * hash leaves out the nodes: they come and go, and no pod has to be replaced for that.
   */
  public static Workload of(DaemonSet set, ConfigMap... configs) {
    PodTemplateSpec anywhere =
        new PodTemplateSpecBuilder(set.getSpec().getTemplate())
            .editSpec()
            .withAffinity(null)
            .endSpec()
            .build();
    String hash = ConfigHash.of(json(anywhere));
    DaemonSet marked =
        new DaemonSetBuilder(set)
            .editSpec()
            .editTemplate()
            .editMetadata()
            .addToAnnotations(Labels.CONFIG_HASH, hash)
            .endMetadata()
            .endTemplate()
            .endSpec()
            .build();
    return new Workload(marked, List.of(configs), hash);
  }

  private static String json(PodTemplateSpec template) {
    try {
      return JSON.writeValueAsString(template);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a pod template is plain data", e);
    }
  }
}
