package dev.mainstay.operator.status;

/**
 * The reasons of an AddressPool and of its Services. The texts are API: never renamed, only added.
 */
public enum PoolReason implements Reason {
  // A pool works, or will.
  AS_EXPECTED("AsExpected"),
  WAITING_FOR_AGENTS("WaitingForAgents"),
  ROLLING("Rolling"),
  NO_HOLDER("NoHolder"),
  SEVERAL_HOLDERS("SeveralHolders"),
  HOLDER_IMPAIRED("HolderImpaired"),
  NO_BACKUP("NoBackup"),
  NOT_OBSERVED("NotObserved"),
  // A pool is stalled.
  INVALID_RANGE("InvalidRange"),
  ADDRESS_OVERLAP("AddressOverlap"),
  ADDRESS_OUTSIDE_SUBNET("AddressOutsideSubnet"),
  ADDRESSES_IN_USE("AddressesInUse"),
  NO_NODES("NoNodes"),
  NO_SLOT("NoSlot"),
  IPVS_MODE("IPVSMode"),
  ENDPOINT_NOT_FOUND("EndpointNotFound"),
  POLICY_MISSING("PolicyMissing"),
  SECRET_WRITE_FORBIDDEN("SecretWriteForbidden"),
  POD_REFUSED("PodRefused"),
  RECONCILE_FAILED("ReconcileFailed"),
  SPEC_UNREADABLE("SpecUnreadable"),
  // A Service.
  ASSIGNED("Assigned"),
  INVALID_REQUEST("InvalidRequest"),
  NO_POOL("NoPool"),
  POOL_NOT_READY("PoolNotReady"),
  POOL_FULL("PoolFull"),
  TOO_MANY_ADDRESSES("TooManyAddresses"),
  NAMESPACE_NOT_ALLOWED("NamespaceNotAllowed"),
  ADDRESS_NOT_IN_POOL("AddressNotInPool"),
  ADDRESS_TAKEN("AddressTaken"),
  FOREIGN_OWNER("ForeignOwner"),
  PORT_TAKEN("PortTaken"),
  PORT_RESERVED("PortReserved"),
  TRAFFIC_POLICY("TrafficPolicy"),
  NO_READY_POD("NoReadyPod"),
  // Ready and Stalled.
  POOLS_DISABLED("PoolsDisabled"),
  // Warnings.
  SETTING_IGNORED("SettingIgnored"),
  NODE_LACKS_IPV6("NodeLacksIPv6"),

  // Only Events.
  NODE_REPLACED("NodeReplaced"),
  PARTIAL_FAILURE("PartialFailure"),
  FAILOVER("Failover");

  private final String text;

  PoolReason(String text) {
    this.text = text;
  }

  @Override
  public String text() {
    return text;
  }
}
