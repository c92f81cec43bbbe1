package dev.mainstay.operator.kube;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Reason;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Tells in the status and by an Event that a resource of any kind is {@link Unreadable}. */
public record UnreadableReporter(KubernetesClient client, EventRecorder events, Clock clock) {
  /** All kinds use the same reason. */
  private static final Reason REASON = EndpointReason.SPEC_UNREADABLE;

  private static final String NOT_CHECKED =
      "This is not checked while the spec cannot be read. See the condition Stalled.";
  private static final Map<ConditionType, ConditionStatus> VERDICT =
      Map.of(
          ConditionType.STALLED,
          ConditionStatus.TRUE,
          ConditionType.READY,
          ConditionStatus.FALSE,
          ConditionType.RECONCILING,
          ConditionStatus.FALSE);

  /**
   * Does nothing if the status says so already, or if the resource has changed since it was read.
   * Throws KubernetesClientException if the write fails otherwise.
   */
  public void report(CustomResource<?, ?> resource) {
    String message = Unreadable.message(resource).orElseThrow();
    var edit = StatusEdit.of(client, resource);
    List<Condition> before = edit.conditions();
    long generation = resource.getMetadata().getGeneration();
    List<Condition> after = stalled(before, generation, message);
    if (Set.copyOf(after).equals(Set.copyOf(before))) {
      return;
    }
    edit.status().put("observedGeneration", generation);
    edit.forbidDisruption(REASON, NOT_CHECKED);
    if (edit.write(after)) {
      events.warning(resource, REASON, message);
    }
  }

  private List<Condition> stalled(List<Condition> before, long generation, String message) {
    var conditions = new ConditionSet(before, generation, clock);
    Stream.of(ConditionType.values())
        .filter(type -> !VERDICT.containsKey(type))
        .filter(type -> before.stream().anyMatch(old -> old.type().equals(type.text())))
        .forEach(type -> conditions.put(type, ConditionStatus.UNKNOWN, REASON, NOT_CHECKED));
    VERDICT.forEach((type, status) -> conditions.put(type, status, REASON, message));
    // Nobody would renew a later release's conditions, and they count towards the CRD's limit.
    return conditions.toList().stream().filter(c -> c.reason().equals(REASON.text())).toList();
  }
}
