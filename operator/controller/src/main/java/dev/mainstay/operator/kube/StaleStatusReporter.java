package dev.mainstay.operator.kube;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.ProtectionStatus;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Reason;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.status.Timestamps;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Tells on a resource that its status is not kept up to date. {@code probe.time} stays, because
 * nothing was checked.
 */
public record StaleStatusReporter(KubernetesClient client, EventRecorder events, Clock clock) {
  /** As for an endpoint, a status outlives failed reconciles for this long. */
  private static final Duration OUTDATED = Duration.ofMinutes(3);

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
  public void leaderless(CustomResource<?, ?> resource, String message) {
    var edit = StatusEdit.of(client, resource);
    Reason reason = EndpointReason.NO_OPERATOR_LEADS; // for all kinds
    if (write(edit, withdraw(edit, reason, message), reason, message)) {
      events.warning(resource, reason, message);
    }
  }

  /** For a resource that is not reconciled until somebody acts. Reports that once. */
  public void stalled(CustomResource<?, ?> resource, Reason reason, String message) {
    var edit = StatusEdit.of(client, resource);
    long generation = resource.getMetadata().getGeneration();
    edit.status().put("observedGeneration", generation);
    var conditions =
        new ConditionSet(edit.conditions(), generation, clock)
            .put(ConditionType.READY, ConditionStatus.FALSE, reason, message)
            .put(ConditionType.STALLED, ConditionStatus.TRUE, reason, message)
            .put(ConditionType.RECONCILING, ConditionStatus.FALSE, reason, message)
            .toList();
    edit.status().remove(REMOVED);
    var after = conditions.stream().map(c -> stays(c, reason) ? c : unknown(c, reason, message));
    if (write(edit, after.toList(), reason, message)) {
      events.warning(resource, reason, message);
    }
  }

  /** For an EtcdTopology whose reconcile keeps failing. No node may be taken down meanwhile. */
  public void failed(EtcdTopology topology, Exception error) {
    String message =
        "EtcdTopology %s: %s. The operator will retry; running components are not changed."
            .formatted(topology.getMetadata().getName(), Excerpt.cut(RootCause.of(error), 512));
    Reason reason = EtcdReason.RECONCILE_FAILED;
    var edit = StatusEdit.of(client, topology);
    boolean recent =
        Timestamps.within(edit.status().at("/probe/time").asText(), OUTDATED, clock.instant());
    String notes = edit.conditions().stream().map(c -> notes(c, edit)).collect(joining());
    List<Condition> others = recent ? edit.conditions() : withdraw(edit, reason, message);
    var conditions =
        new ConditionSet(others, topology.getMetadata().getGeneration(), clock)
            .put(ConditionType.READY, ConditionStatus.FALSE, reason, message + notes)
            .put(ConditionType.RECONCILING, ConditionStatus.TRUE, reason, message)
            .put(ConditionType.DISRUPTION_ALLOWED, ConditionStatus.UNKNOWN, reason, message);
    var _ = write(edit, conditions.toList(), reason, message);
  }

  /** Removes the figures, and returns the conditions without what they claim. */
  private List<Condition> withdraw(StatusEdit edit, Reason reason, String message) {
    if (edit.status().remove(REMOVED).has("state")) {
      edit.status().put("state", State.Unknown.name());
    }
    if (edit.status().get("protection") instanceof ObjectNode protection) {
      protection.put("backups", ProtectionStatus.UNKNOWN).remove("backupsMessage");
    }
    return edit.conditions().stream()
        .map(c -> stays(c, reason) ? c : unknown(c, reason, message + notes(c, edit)))
        .toList();
  }

  private static boolean write(
      StatusEdit edit, List<Condition> after, Reason reason, String message) {
    if (edit.status().has("state")) {
      edit.status().put("summary", message);
    }
    edit.forbidDisruption(reason, message);
    return !after.equals(edit.conditions()) && edit.write(after);
  }

  private static boolean stays(Condition c, Reason reason) {
    return KEPT.contains(c.type())
        || c.reason().equals(reason.text())
        || c.reason().equals(EndpointReason.SPEC_UNREADABLE.text())
        // Its reason tells the next leader who writes the Service default/kubernetes.
        || (c.type().equals(ConditionType.SERVICE_USES_ENDPOINT.text())
            && !c.status().equals(ConditionStatus.TRUE.text()));
  }

  /**
   * In an EtcdTopology's Ready, warnings follow the summary. They tell the next leader of lost
   * nodes.
   */
  private static String notes(Condition c, StatusEdit edit) {
    String summary = edit.status().path("summary").asText();
    boolean noted =
        c.type().equals(ConditionType.READY.text())
            && !summary.isEmpty()
            && String.valueOf(c.message()).startsWith(summary);
    return noted ? c.message().substring(summary.length()) : "";
  }

  private Condition unknown(Condition old, Reason reason, String message) {
    String unknown = ConditionStatus.UNKNOWN.text();
    String since =
        old.status().equals(unknown)
            ? old.lastTransitionTime()
            : Timestamps.format(clock.instant());
    return new Condition(
        old.type(),
        unknown,
        reason.text(),
        Excerpt.cut(message, ConditionSet.MAX_MESSAGE),
        old.observedGeneration(),
        since);
  }
}
