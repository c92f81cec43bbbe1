package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tells the observer which certificates clients would refuse. HAProxy's health check cannot: it
 * verifies another name, and resumes TLS sessions. For one thread.
 */
public final class CertificateRefusals {
  private final CertificateWatch watch;
  private final EndpointObserver observer;
  private final Supplier<List<X509Certificate>> authorities;
  private final Map<String, Set<IpAddress>> resolved = new HashMap<>();
  private final Map<String, ServedCertificate> served = new HashMap<>();
  private long reads = -1;

  /** {@code authorities}: reads the cluster's CAs. */
  public CertificateRefusals(
      CertificateWatch watch,
      EndpointObserver observer,
      Supplier<List<X509Certificate>> authorities) {
    this.watch = watch;
    this.observer = observer;
    this.authorities = authorities;
  }

  public void refresh(List<EndpointTargets> endpoints, Instant now) {
    takeNewReads();
    boolean any = false;
    for (EndpointTargets endpoint : endpoints) {
      Map<String, String> refused =
          endpoint.detectsPartialFailures() ? refused(endpoint, now) : Map.of();
      any |= !refused.isEmpty();
      if (observer.refuseCertificates(endpoint.endpoint(), refused)) {
        observer.changed(endpoint.endpoint());
      }
    }
    watch.expectRenewal(any);
  }

  /** Signatures and DNS names are checked only as often as the certificates are read. */
  private void takeNewReads() {
    if (reads == watch.reads()) {
      return;
    }
    reads = watch.reads();
    resolved.clear();
    served.clear();
    List<X509Certificate> trusted = authorities.get();
    watch
        .lastShown()
        .forEach(
            (node, seen) ->
                served.put(
                    node,
                    new ServedCertificate(
                        seen.addresses(),
                        seen.names(),
                        seen.certificate().getNotBefore().toInstant(),
                        seen.certificate().getNotAfter().toInstant(),
                        seen.isSignedBy(trusted))));
  }

  private Map<String, String> refused(EndpointTargets endpoint, Instant now) {
    Map<String, ServedCertificate> own = new HashMap<>(served);
    own.keySet().retainAll(endpoint.nodes().keySet());
    return ServedCertificate.refused(
        own,
        endpoint.nodes().size(),
        endpoint.addresses(),
        name ->
            !Collections.disjoint(
                resolved.computeIfAbsent(name, BackgroundLookups::resolve), endpoint.addresses()),
        now);
  }
}
