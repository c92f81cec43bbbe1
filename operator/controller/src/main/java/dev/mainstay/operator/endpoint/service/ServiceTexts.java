package dev.mainstay.operator.endpoint.service;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;

/** The states of the condition ServiceUsesEndpoint. */
public final class ServiceTexts {
  public static final ConditionResult NOT_REQUESTED =
      no(
          EndpointReason.NOT_REQUESTED,
          "spec.kubernetesService is not VirtualIP, so Service default/kubernetes is left to the API"
              + " servers.");

  private static final String FLAG = "--endpoint-reconciler-type=none";
  private static final String GUIDE =
      "docs/endpoint.md#let-pods-use-the-virtual-ip has the commands.";
  private static final String UPGRADE =
      "helm upgrade mainstay CHART -n NAMESPACE --reset-then-reuse-values --set ";

  private ServiceTexts() {}

  static ConditionResult leads(Destination virtualIp) {
    return new ConditionResult(
        ConditionStatus.TRUE,
        EndpointReason.SERVICE_LEADS_TO_VIRTUAL_IP,
        "Service default/kubernetes points to %s.".formatted(virtualIp.text()));
  }

  static ConditionResult checking() {
    return no(
        EndpointReason.CHECKING_SERVICE,
        "Waiting %d s to see whether an API server still writes EndpointSlice default/kubernetes."
            .formatted(ServiceRules.QUIET.toSeconds()));
  }

  static ConditionResult awaitsAnswer(Destination virtualIp) {
    return no(
        EndpointReason.CHECKING_SERVICE,
        "Service default/kubernetes gets %s as soon as that address answers."
            .formatted(virtualIp.text()));
  }

  static ConditionResult handedBack() {
    return no(
        EndpointReason.SERVICE_HANDED_BACK,
        "Service default/kubernetes points to the API servers again, but none of them writes it."
            + " Remove %s from them; %s".formatted(FLAG, GUIDE));
  }

  static ConditionResult overwritten(String name) {
    return no(
        EndpointReason.API_SERVER_WRITES_SERVICE,
        asks(name)
            + "an API server still writes the Endpoints and the EndpointSlice default/kubernetes,"
            + " so pods also connect to API servers directly. Set %s on every API server; %s"
                .formatted(FLAG, GUIDE));
  }

  static ConditionResult taken(String name, String oldest) {
    return no(
        EndpointReason.SERVICE_TAKEN,
        asks(name)
            + "the older ControlPlaneEndpoint %s asks for Service default/kubernetes, too. Remove"
                .formatted(oldest)
            + " the field from one of the two.");
  }

  /** {@code service}: the family of the Service, of which the spec has no address. */
  static ConditionResult otherFamily(String name, Family service) {
    boolean ipv6 = service == Family.IPV6;
    return no(
        ipv6 ? EndpointReason.SERVICE_NOT_IPV4 : EndpointReason.SERVICE_NOT_IPV6,
        asks(name)
            + ("Service default/kubernetes takes only %s addresses, and spec.virtualIPs has none. Add"
                    + " one, or remove the field and leave the Service to the API servers.")
                .formatted(ipv6 ? "IPv6" : "IPv4"));
  }

  static ConditionResult operatorNeedsService(String name, int operatorPort, int apiPort) {
    return no(
        EndpointReason.OPERATOR_NEEDS_SERVICE,
        asks(name)
            + "the operator looks for API servers on port %d, and they use %d. It could not repair"
                .formatted(operatorPort, apiPort)
            + " a Service on which it depends itself. Run: "
            + UPGRADE
            + "operator.apiServerPort="
            + apiPort);
  }

  /** The operator lacks the rights. */
  public static ConditionResult forbidden(String name) {
    return no(
        EndpointReason.SERVICE_WRITE_FORBIDDEN,
        "ControlPlaneEndpoint %s: the operator may not write the Endpoints and EndpointSlices of"
                .formatted(name)
            + " Service default/kubernetes, which it needs to switch spec.kubernetesService on and"
            + " off. Run: "
            + UPGRADE
            + "kubernetesService.enabled=true");
  }

  /** A request failed for another reason than missing rights. */
  public static ConditionResult failed(String name, String error) {
    return no(
        EndpointReason.RECONCILE_FAILED,
        ("ControlPlaneEndpoint %s: Service default/kubernetes was not updated: %s. The"
                + " operator will retry.")
            .formatted(name, error));
  }

  /** A write is due, but the resource is paused. */
  public static ConditionResult paused() {
    return no(
        EndpointReason.PAUSED_BY_USER,
        "spec.paused is true, so Service default/kubernetes is not changed. Set it to"
            + " false to continue.");
  }

  private static String asks(String name) {
    return "ControlPlaneEndpoint %s: spec.kubernetesService is VirtualIP, but ".formatted(name);
  }

  private static ConditionResult no(EndpointReason reason, String message) {
    return new ConditionResult(ConditionStatus.FALSE, reason, message);
  }
}
