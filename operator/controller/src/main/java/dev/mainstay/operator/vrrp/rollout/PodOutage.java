package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Stop;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import java.util.Optional;

/** Explains which missing, unready or unproven pod the roll-out waits for, and why. */
public final class PodOutage {
  private PodOutage() {}

  /**
   * Returns Wait at first, and Stop if the API server refuses the pod or the pod is out for too
   * long.
   */
  public static RolloutStep of(RolloutState s, Component component, String node) {
    Optional<Pod> pod = s.pod(component, node);
    String refusal = s.refusals().get(component);
    if (pod.isEmpty() && refusal != null) {
      return new Stop(
          EndpointReason.POD_REFUSED,
          "%s: the API server refuses pod %s of node %s: %s"
              .formatted(s.subject(), component.text(), node, refusal));
    }
    String state =
        "pod %s of node %s %s%s".formatted(component.text(), node, state(pod), because(pod))
            + "; "
            + (component.balances() ? "the node's other HAProxy and " : "")
            + "the other nodes are not changed."
            + remedy(pod);
    Node seen = s.nodes().get(node);
    if (seen != null && seen.overdue().contains(component)) {
      return new Stop(
          EndpointReason.POD_NOT_READY,
          "%s: for more than two minutes, %s".formatted(s.subject(), state)
              + " Check the pod's log and events; fix the spec or the node, and the rollout"
              + " resumes automatically.");
    }
    return new Wait(
        reason(s, component), Character.toUpperCase(state.charAt(0)) + state.substring(1));
  }

  private static EndpointReason reason(RolloutState s, Component component) {
    if (component.balances()) {
      return EndpointReason.WAITING_FOR_LOAD_BALANCERS;
    }
    if (!component.equals(Component.VIP)) {
      return EndpointReason.WAITING_FOR_KUBE_VIP;
    }
    return s.holds(component)
        ? EndpointReason.WAITING_FOR_KEEPALIVED
        : EndpointReason.WAITING_FOR_AGENTS;
  }

  private static String state(Optional<Pod> pod) {
    if (pod.isEmpty()) {
      return "is missing";
    }
    return pod.get().ready() ? "is not yet confirmed healthy" : "is not ready";
  }

  /**
   * What people can do if a port is in use. HAProxy's log names the port, and the program that uses
   * it has to release it.
   */
  private static String remedy(Optional<Pod> pod) {
    return pod.filter(p -> p.trouble().contains("Address already in use")).isPresent()
        ? " Another program on that node uses the port: stop it there."
        : "";
  }

  private static String because(Optional<Pod> pod) {
    String trouble = pod.map(Pod::trouble).orElse("");
    return trouble.isEmpty() ? "" : " (" + trouble + ")";
  }
}
