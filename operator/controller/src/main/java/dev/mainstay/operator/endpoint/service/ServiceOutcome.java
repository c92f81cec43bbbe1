package dev.mainstay.operator.endpoint.service;

import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import java.util.Set;

/**
 * What one reconcile found out about the Service.
 *
 * @param line the condition ServiceUsesEndpoint
 * @param inUse whether pods may still be sent to a virtual IP that the endpoint wants to give up
 */
public record ServiceOutcome(ConditionResult line, boolean inUse) {
  public static final ServiceOutcome OFF = new ServiceOutcome(ServiceTexts.NOT_REQUESTED, false);

  private static final Set<EndpointReason> AS_WANTED =
      Set.of(EndpointReason.NOT_REQUESTED, EndpointReason.SERVICE_HANDED_BACK);
  private static final Set<EndpointReason> PASSING =
      Set.of(
          EndpointReason.CHECKING_SERVICE,
          EndpointReason.RECONCILE_FAILED,
          EndpointReason.PAUSED_BY_USER);

  /** Whether the Service is as the spec says, will be without help, or needs a human. */
  public Verdict progress() {
    if (asWanted()) {
      return new Verdict.Allow();
    }
    return PASSING.contains(line.reason())
        ? new Verdict.Hold(line.reason(), line.message())
        : new Verdict.Reject(line.reason(), line.message());
  }

  private boolean asWanted() {
    return line.status() != ConditionStatus.FALSE || AS_WANTED.contains(line.reason());
  }

  /** No virtual IP is taken away while pods are sent to it. */
  public Verdict mayDropAddresses() {
    return inUse
        ? new Verdict.Hold(EndpointReason.CHECKING_SERVICE, waiting())
        : new Verdict.Allow();
  }

  /** Why a virtual IP stays for now. */
  public String waiting() {
    return "A virtual IP stays until Service default/kubernetes no longer sends pods to it."
        + (asWanted() ? "" : " " + line.message());
  }
}
