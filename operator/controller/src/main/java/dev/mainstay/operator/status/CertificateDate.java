package dev.mainstay.operator.status;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * The lifetime of one certificate.
 *
 * @param place the node or the Secret that has it
 */
public record CertificateDate(Kind kind, String place, Instant notBefore, Instant notAfter) {
  private static final Duration NOTICE = Duration.ofDays(90);

  /** A new CA has to reach every node and client. */
  private static final Duration CA_NOTICE = Duration.ofDays(365);

  /** What a certificate is for. */
  public enum Kind {
    API_SERVER("API server's certificate on "),
    ETCD_CLIENT("etcd client certificate on "),
    ETCD_CLIENT_IN_SECRET("etcd client certificate in "),
    CLUSTER_CA("cluster's CA on "),
    ETCD_CA("etcd CA on "),
    ETCD_CA_IN_SECRET("etcd CA in ");

    private final String title;

    Kind(String title) {
      this.title = title;
    }

    boolean authority() {
      return this == CLUSTER_CA || this == ETCD_CA || this == ETCD_CA_IN_SECRET;
    }

    String title(String place) {
      return title + place;
    }
  }

  public static CertificateDate of(Kind kind, String place, X509Certificate certificate) {
    return new CertificateDate(
        kind, place, certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  public boolean expired(Instant now) {
    return now.isAfter(notAfter);
  }

  /** Whether it is time to warn. Without the quarter, a short life would be one long warning. */
  boolean due(Instant now) {
    Duration left = Duration.between(now, notAfter);
    return expired(now)
        || (left.compareTo(kind.authority() ? CA_NOTICE : NOTICE) <= 0
            && left.compareTo(Duration.between(notBefore, notAfter).dividedBy(4)) <= 0);
  }
}
