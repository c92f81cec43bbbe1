package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Reason;
import dev.mainstay.operator.vrrp.plan.Component;
import java.util.Arrays;
import java.util.Map;

/** The next step of a reconcile. Each step is safe to repeat after a crash. */
public sealed interface RolloutStep {
  /** Why the operator moves an address to another node. */
  enum Cause {
    /** The annotation {@code mainstay.dev/switchover} names another node. */
    REQUESTED("Requested"),
    /**
     * The holder's Node is unschedulable, which usually means that it will be drained or rebooted
     * soon.
     */
    CORDONED("Cordoned"),
    /** The holder's keepalived pod is to be replaced. */
    ROLL_OUT("RollOut"),
    /** The holder is no longer selected. */
    LEAVING("Leaving");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    /** The cause with this text. An unknown text from an older version counts as a request. */
    public static Cause of(String text) {
      return Arrays.stream(values()).filter(c -> c.text.equals(text)).findFirst().orElse(REQUESTED);
    }

    /** As written in the status. */
    public String text() {
      return text;
    }
  }

  /** Create the DaemonSet and its configuration, give it its new template, or restore both. */
  record Apply(Component component) implements RolloutStep {}

  /** Delete a DaemonSet that is no longer wanted. */
  record Remove(Component component) implements RolloutStep {}

  /** Delete a pod that runs an old template; its DaemonSet makes the new one. */
  record ReplacePod(Component component, String node, String pod) implements RolloutStep {}

  /**
   * Write one node's configuration, and change an annotation of its pod, so that the kubelet
   * updates the pod's volume.
   */
  record WriteConfig(String node, String text) implements RolloutStep {}

  /** Remove one node's configuration. Its agent then stops keepalived. */
  record RemoveConfig(String node) implements RolloutStep {}

  /**
   * Restore all lost configurations at once. A node without a configuration would stop its
   * keepalived.
   */
  record RestoreConfigs(Map<String, String> texts) implements RolloutStep {
    public RestoreConfigs {
      texts = Map.copyOf(texts);
    }
  }

  /**
   * The node has to hand its address over, because it is changed next or because somebody asked.
   * This is only recorded in the status.
   */
  record HandOver(String node, Cause cause) implements RolloutStep {}

  /** A step for something that the owner of the addresses runs beside keepalived. */
  non-sealed interface Other extends RolloutStep {
    /** Its description. */
    String text();
  }

  /** Nothing may be done now. The roll-out continues later without human help. */
  record Wait(Reason reason, String message) implements RolloutStep {}

  /** Nothing may be done until a human changes something. */
  record Stop(Reason reason, String message) implements RolloutStep {}

  /** Nothing is left to do. */
  record Done() implements RolloutStep {}

  /** Whether the step changes nothing. */
  default boolean isPassive() {
    return this instanceof Wait || this instanceof Stop || this instanceof Done;
  }

  /** Describes the step for people; empty if there is nothing to do. */
  default String description() {
    return switch (this) {
      case Apply a -> "Applying " + a.component().text() + ".";
      case Remove r -> "Removing " + r.component().text() + ".";
      case ReplacePod r -> "Replacing pod %s of node %s.".formatted(r.component().text(), r.node());
      case WriteConfig w -> "Configuring keepalived of node " + w.node() + ".";
      case RestoreConfigs r -> "Restoring the deleted ConfigMap of keepalived.";
      case RemoveConfig r -> "Stopping keepalived of node " + r.node() + ".";
      case Other o -> o.text();
      case HandOver h -> "Node %s is handing over its virtual IP.".formatted(h.node());
      case Wait w -> w.message();
      case Stop s -> s.message();
      case Done d -> "";
    };
  }

  /**
   * What replaces the step while {@code spec.paused} is true. A step that changes nothing stays as
   * it is, so a healthy endpoint stays Ready.
   */
  default RolloutStep paused() {
    return isPassive()
        ? this
        : new Wait(
            EndpointReason.PAUSED_BY_USER,
            "spec.paused is true, so this step is on hold: %s Set it to false to resume."
                .formatted(description()));
  }
}
