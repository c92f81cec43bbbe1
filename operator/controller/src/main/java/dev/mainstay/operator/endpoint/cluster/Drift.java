package dev.mainstay.operator.endpoint.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.RunningConfig;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Whether somebody changed what we applied. Only fields that we set are compared. Defaults and
 * fields that others add do not belong to us, and server-side apply could not remove them.
 */
public final class Drift {
  private final ObjectMapper json;

  /** By uid of one endpoint's DaemonSets, the newest generation that is as we want it. */
  private final Map<String, Long> appliedGenerations = new HashMap<>();

  public Drift(ObjectMapper json) {
    this.json = json;
  }

  /**
   * Remembers that this DaemonSet is as wanted. It is the result of an apply, which an admission
   * webhook may have changed, or nobody has changed what we applied.
   */
  void accept(DaemonSet result) {
    appliedGenerations.put(result.getMetadata().getUid(), result.getMetadata().getGeneration());
  }

  /**
   * Components whose DaemonSet somebody changed, whose configuration is gone, or that do not know
   * yet which nodes are selected or keep their pods. A DaemonSet that does not exist is not
   * damaged.
   */
  public Set<Component> damaged(EndpointFacts facts, Map<Component, Workload> wanted) {
    Set<Component> damaged = new TreeSet<>();
    wanted.forEach(
        (component, objects) -> {
          boolean configGone =
              objects.configs().stream()
                  .anyMatch(c -> !facts.configMaps().containsKey(c.getMetadata().getName()));
          DaemonSet live = facts.daemonSets().get(component);
          if (configGone || (live != null && differs(objects.daemonSet(), live))) {
            damaged.add(component);
          }
        });
    return damaged;
  }

  private boolean differs(DaemonSet wanted, DaemonSet live) {
    return !Objects.equals(
            Labels.annotation(live, Labels.SEATED), Labels.annotation(wanted, Labels.SEATED))
        || !RunningConfig.nodeLabels(live).equals(RunningConfig.nodeLabels(wanted))
        || changed(wanted, live);
  }

  private boolean changed(DaemonSet wanted, DaemonSet live) {
    Long known = appliedGenerations.get(live.getMetadata().getUid());
    if (Objects.equals(known, live.getMetadata().getGeneration())) {
      return false;
    }
    boolean covered = covers(json.valueToTree(wanted.getSpec()), json.valueToTree(live.getSpec()));
    if (covered) {
      accept(live); // the comparison takes milliseconds
    }
    return !covered;
  }

  /** Whether {@code live} has everything that is in {@code wanted}. */
  public static boolean covers(JsonNode wanted, @Nullable JsonNode live) {
    if (live == null) {
      return false;
    }
    if (wanted.isObject()) {
      return wanted.propertyStream().allMatch(f -> covers(f.getValue(), live.get(f.getKey())));
    }
    if (wanted.isArray() && wanted.valueStream().allMatch(JsonNode::isObject)) {
      return wanted
          .valueStream()
          .allMatch(element -> live.valueStream().anyMatch(other -> covers(element, other)));
    }
    return wanted.isValueNode() ? wanted.asText().equals(live.asText()) : wanted.equals(live);
  }
}
