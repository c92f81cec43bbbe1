package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.plan.Component;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Reason;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The next step of a reconcile. Each step is safe to repeat after a crash. */
public sealed interface Step {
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
    static Cause of(String text) {
      return Arrays.stream(values()).filter(c -> c.text.equals(text)).findFirst().orElse(REQUESTED);
    }

    /** As written in the status. */
    public String text() {
      return text;
    }
  }

  /** Create the DaemonSet and its configuration, give it its new template, or restore both. */
  record Apply(Component component) implements Step {}

  /** Delete a DaemonSet that is no longer wanted. */
  record Remove(Component component) implements Step {}

  /**
   * Delete the DaemonSets of the provider that the resource had before. Their pods have the virtual
   * IPs until then. Repeated until the pods are gone.
   */
  record EndPredecessor(Set<Component> components) implements Step {
    public EndPredecessor {
      components = Set.copyOf(components);
    }
  }

  /** Delete a pod that runs an old template; its DaemonSet makes the new one. */
  record ReplacePod(Component component, String node, String pod) implements Step {}

  /**
   * Write one node's configuration, and change an annotation of its pod, so that the kubelet
   * updates the pod's volume.
   */
  record WriteConfig(String node, String text) implements Step {}

  /** Remove one node's configuration. Its agent then stops keepalived. */
  record RemoveConfig(String node) implements Step {}

  /**
   * Restore all lost configurations at once. A node without a configuration would stop its
   * keepalived.
   */
  record RestoreConfigs(Map<String, String> texts) implements Step {
    public RestoreConfigs {
      texts = Map.copyOf(texts);
    }
  }

  /**
   * Give Leases to another node, and end the pods that have the virtual IPs.
   *
   * @param pods by name of the Lease, the pods of the nodes that may have it, by node
   * @param successor node that gets them
   * @param seconds for which nobody else gets them, so that the successor has time to look
   * @param retrySeconds after which a kube-vip looks at its Lease again
   * @param planned whether it is a switchover; otherwise the old holder has failed
   */
  record PassLeases(
      Map<String, Map<String, String>> pods,
      String successor,
      int seconds,
      int retrySeconds,
      boolean planned)
      implements Step {
    public PassLeases {
      pods = Map.copyOf(pods);
    }

    /** For a switchover. */
    public PassLeases(
        Map<String, Map<String, String>> pods, String successor, int seconds, int retrySeconds) {
      this(pods, successor, seconds, retrySeconds, true);
    }
  }

  /**
   * The node has to hand its address over, because it is changed next or because somebody asked.
   * This is only recorded in the status.
   */
  record HandOver(String node, Cause cause) implements Step {}

  /** Nothing may be done now. The roll-out continues later without human help. */
  record Wait(Reason reason, String message) implements Step {}

  /** Nothing may be done until a human changes something. */
  record Stop(Reason reason, String message) implements Step {}

  /** Nothing is left to do. */
  record Done() implements Step {}

  /** Whether the step changes nothing. */
  default boolean isPassive() {
    return this instanceof Wait || this instanceof Stop || this instanceof Done;
  }

  /** Describes the step for people; empty if there is nothing to do. */
  default String description() {
    return switch (this) {
      case Apply a -> "Applying " + a.component().text() + ".";
      case Remove r -> "Removing " + r.component().text() + ".";
      case EndPredecessor e ->
          "Ending %s, which has the virtual IPs until now."
              .formatted(
                  e.components().stream()
                      .map(Component::text)
                      .sorted()
                      .collect(Collectors.joining(", ")));
      case ReplacePod r -> "Replacing pod %s of node %s.".formatted(r.component().text(), r.node());
      case WriteConfig w -> "Configuring keepalived of node " + w.node() + ".";
      case RestoreConfigs r -> "Restoring the deleted ConfigMap of keepalived.";
      case RemoveConfig r -> "Stopping keepalived of node " + r.node() + ".";
      case PassLeases p ->
          "Giving Lease %s to node %s."
              .formatted(String.join(", ", new TreeSet<>(p.pods().keySet())), p.successor());
      case HandOver h -> "Node %s hands its virtual IP over.".formatted(h.node());
      case Wait w -> w.message();
      case Stop s -> s.message();
      case Done d -> "";
    };
  }

  /**
   * What replaces the step while {@code spec.paused} is true. A step that changes nothing stays as
   * it is, so a healthy endpoint stays Ready.
   */
  default Step paused() {
    return isPassive()
        ? this
        : new Wait(
            EndpointReason.PAUSED_BY_USER,
            "spec.paused is true, so this is not done: %s Set it to false to go on."
                .formatted(description()));
  }
}
