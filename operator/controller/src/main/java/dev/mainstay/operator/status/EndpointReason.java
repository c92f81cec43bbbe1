package dev.mainstay.operator.status;

/**
 * Reasons in the conditions and Events of a ControlPlaneEndpoint. docs/conditions.md explains them.
 */
public enum EndpointReason implements Reason {
  // Everything is as it should be.
  ROLLED_OUT("RolledOut"),
  ANSWERING("Answering"),
  ONE_HOLDER("OneHolder"),
  ANNOUNCED("AnnouncedEverywhere"),
  ALL_ANSWER("AllAnswer"),
  ANOTHER_NODE_MAY_FAIL("AnotherNodeMayFail"),
  KUBELETS_BYPASS_VIRTUAL_IP("KubeletsBypassVirtualIP"),
  CERTIFICATE_COVERS("CertificateCovers"),
  CERTIFICATES_VALID("Valid"),
  CLUSTER_USES_ENDPOINT("NoOtherServerNamed"),
  SERVICE_LEADS_TO_VIRTUAL_IP("ServiceLeadsToVirtualIP"),
  NOT_REQUESTED("NotRequested"),
  NOTHING_TO_DO("NothingToDo"),
  NOT_STALLED("NotStalled"),
  NOT_PAUSED("NotPaused"),
  // A human must change something.
  ADDRESS_IS_A_NODES("AddressBelongsToNode"),
  ADDRESS_IN_POD_RANGE("AddressInPodRange"),
  ADDRESS_IN_SERVICE_RANGE("AddressInServiceRange"),
  ADDRESS_TAKEN("AddressTaken"),
  ADDRESS_IN_USE("AddressInUse"),
  NODE_USES_VIRTUAL_IP("NodeUsesVirtualIP"),
  KUBELET_NEEDS_VIRTUAL_IP("KubeletNeedsVirtualIP"),
  ADDRESS_NOT_IN_CERTIFICATE("AddressNotInCertificate"),
  CERTIFICATE_EXPIRING("CertificateExpiring"),
  CERTIFICATE_EXPIRED("CertificateExpired"),
  AUTHORITY_EXPIRING("AuthorityExpiring"),
  OTHER_SERVER_NAMED("OtherServerNamed"),
  PORT_TAKEN("PortTaken"),
  PORT_IN_USE("PortInUseOnNode"),
  INTERFACE_MISSING("InterfaceMissing"),
  NO_INTERFACE_FOR_ADDRESS("NoInterfaceForAddress"),
  NO_NODES("NoNodesSelected"),
  NO_SLOT("TooManyEndpoints"),
  MALFORMED_FIELD("MalformedField"),
  ADDRESS_NOT_A_HOSTS("AddressNotUsable"),
  PREFERRED_NODE_MISSING("PreferredNodeMissing"),
  TOO_MANY_NODES("TooManyNodes"),
  NODES_SHARE_ADDRESS("NodesShareAddress"),
  IMAGE_NOT_ALLOWED("ImageNotAllowed"),
  NOT_SUPPORTED("NotSupportedByProvider"),
  ANONYMOUS_ACCESS_OFF("AnonymousAccessOff"),
  HEALTH_CHECK_FORBIDDEN("HealthCheckForbidden"),
  CLUSTER_NEEDS_ADDRESS("ClusterNeedsAddress"),
  CHANGE_WOULD_INTERRUPT("ChangeWouldInterrupt"),
  PAUSED_BY_USER("PausedByUser"),
  CONFIGURATION_REFUSED("ConfigurationRefused"),
  POD_REFUSED("PodRefused"),
  POD_NOT_READY("PodNotReady"),
  SWITCHOVER_FAILED("SwitchoverFailed"),
  ADDRESS_MANAGED("AddressManagedByKubeVip"),
  API_SERVER_WRITES_SERVICE("APIServerWritesService"),
  SERVICE_WRITE_FORBIDDEN("ServiceWriteForbidden"),
  SERVICE_TAKEN("ServiceTaken"),
  SERVICE_NOT_IPV4("ServiceNotIPv4"),
  SERVICE_NOT_IPV6("ServiceNotIPv6"),
  SERVICE_HANDED_BACK("ServiceHandedBack"),
  OPERATOR_NEEDS_SERVICE("OperatorNeedsService"),
  // It may pass without help.
  CHECKING_SERVICE("CheckingService"),
  CHECKING_ADDRESS("CheckingAddress"),
  NUMBERS_UNKNOWN("NumbersUnknown"),
  REMOVING("Removing"),
  WAITING_FOR_AGENTS("WaitingForAgents"),
  WAITING_FOR_LOAD_BALANCERS("WaitingForLoadBalancers"),
  WAITING_FOR_KEEPALIVED("WaitingForKeepalived"),
  WAITING_FOR_KUBE_VIP("WaitingForKubeVip"),
  WAITING_FOR_HOLDER("WaitingForHolder"),
  TOO_FEW_PARTICIPANTS("TooFewParticipants"),
  LEAVER_NOT_READY("LeaverNotReady"),
  LAST_BACKEND("LastBackend"),
  SWITCHING_OVER("SwitchingOver"),
  ROLLING("Rolling"),
  NODE_LIST_SHRANK("NodeListShrank"),
  NO_ANSWER("NoAnswer"),
  CLIENT_PORT_UNREACHABLE("ClientPortUnreachable"),
  NOT_OBSERVED("NotObserved"),
  NO_HOLDER("NoHolder"),
  NOT_ANNOUNCED("NotAnnouncedEverywhere"),
  SEVERAL_HOLDERS("SeveralHolders"),
  VIEWS_DISAGREE("ViewsDisagree"),
  OTHER_CLUSTER("OtherCluster"),
  SOME_DO_NOT_ANSWER("SomeDoNotAnswer"),
  NONE_ANSWERS("NoneAnswers"),
  ONLY_ONE_NODE("OnlyOneNode"),
  NO_NODE_TO_SPARE("NoNodeToSpare"),
  EVEN_NODE_COUNT("EvenNodeCount"),
  OUTDATED("Outdated"),
  PORT_NOT_REDIRECTED("PortNotRedirected"),
  RECONCILE_FAILED("ReconcileFailed"),
  SPEC_UNREADABLE("SpecUnreadable"),
  // Reasons of Events, and causes of failovers.
  FAILOVER("Failover"),
  SWITCHOVER("Switchover"),
  REMOVED("Removed"),
  ADDRESS_KEPT("AddressKept"),
  ADOPTED("Adopted"),
  LEFT_BEHIND("LeftBehind"),
  SWITCHOVER_REFUSED("SwitchoverRefused"),
  DEFINITION_OUTDATED("DefinitionOutdated");

  private final String text;

  EndpointReason(String text) {
    this.text = text;
  }

  @Override
  public String text() {
    return text;
  }
}
