package dev.mainstay.operator.endpoint.cluster;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Optional;

/** Finds the kube-vip that holds the address of the API servers. Its Lease names it. */
public record FormerKubeVip(KubernetesClient client, Clock clock) {
  private static final String NAMESPACE = "kube-system";
  private static final String LEASE = "plndr-cp-lock";

  /** kube-vip renews the Lease every few seconds, with the time of its node. */
  private static final Duration RENEWED = Duration.ofMinutes(1);

  /**
   * Node that holds the address now. Throws KubernetesClientException when the Lease cannot be
   * read.
   */
  Optional<String> holder() {
    return Optional.ofNullable(client.leases().inNamespace(NAMESPACE).withName(LEASE).get())
        .map(lease -> lease.getSpec())
        .filter(this::renewed)
        .map(LeaseSpec::getHolderIdentity)
        .filter(holder -> !holder.isEmpty());
  }

  private boolean renewed(LeaseSpec lease) {
    ZonedDateTime at = lease.getRenewTime();
    return at != null && at.toInstant().isAfter(clock.instant().minus(RENEWED));
  }
}
