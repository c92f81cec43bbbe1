package dev.mainstay.operator.kube;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Reason;
import dev.mainstay.operator.status.Timestamps;
import dev.mainstay.operator.status.Truth;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.List;
import java.util.Set;

/**
 * Tells in the status and by an Event that nobody maintains a resource of any kind. Generations and
 * {@code probe.time} stay, because nothing was checked.
 */
public record LeaderlessReporter(KubernetesClient client, EventRecorder events, Clock clock) {
  /** All kinds use the same reason. */
  private static final Reason REASON = EndpointReason.NO_OPERATOR_LEADS;

  /** These are about the spec, unfinished work, or a backup in the past. */
  private static final Set<String> KEPT =
      Set.of(
          ConditionType.PAUSED.text(),
          ConditionType.STALLED.text(),
          ConditionType.RECONCILING.text(),
          ConditionType.BACKUP_RESTORABLE.text());

  /** Figures and advice that would look current. No leader continues from any of them. */
  private static final Set<String> REMOVED =
      Set.of(
          "holder",
          "readyNodes",
          "backends",
          "quorum",
          "quorumText",
          "failureDomains",
          "orphanMembers",
          "plannedActions");

  /**
   * Does nothing if the status says so already, or if the resource has changed since it was read.
   * So of several replicas only one writes. Throws KubernetesClientException if the write fails
   * otherwise.
   */
  public void report(CustomResource<?, ?> resource, String message) {
    var edit = StatusEdit.of(client, resource);
    List<Condition> before = edit.conditions();
    String summary = edit.status().path("summary").asText();
    List<Condition> after =
        before.stream().map(c -> stays(c) ? c : unknown(c, message + notes(c, summary))).toList();
    if (after.equals(before)) {
      return;
    }
    ObjectNode status = edit.status().remove(REMOVED);
    if (status.has("state")) {
      status.put("state", State.Unknown.name()).put("summary", message);
    }
    edit.forbidDisruption(REASON, message);
    if (edit.write(after)) {
      events.warning(resource, REASON, message);
    }
  }

  private static boolean stays(Condition c) {
    return KEPT.contains(c.type())
        || c.reason().equals(REASON.text())
        || c.reason().equals(EndpointReason.SPEC_UNREADABLE.text())
        // Its reason tells the next leader who writes the Service default/kubernetes.
        || (c.type().equals(ConditionType.SERVICE_USES_ENDPOINT.text())
            && !c.status().equals(Truth.TRUE.text()));
  }

  /**
   * In an EtcdTopology's Ready, warnings follow the summary. They tell the next leader of lost
   * nodes.
   */
  private static String notes(Condition c, String summary) {
    boolean noted =
        c.type().equals(ConditionType.READY.text())
            && !summary.isEmpty()
            && String.valueOf(c.message()).startsWith(summary);
    return noted ? c.message().substring(summary.length()) : "";
  }

  private Condition unknown(Condition old, String message) {
    String unknown = Truth.UNKNOWN.text();
    String since =
        old.status().equals(unknown)
            ? old.lastTransitionTime()
            : Timestamps.format(clock.instant());
    return new Condition(
        old.type(),
        unknown,
        REASON.text(),
        Excerpt.cut(message, ConditionSet.MAX_MESSAGE),
        old.observedGeneration(),
        since);
  }
}
