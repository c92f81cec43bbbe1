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

  /** A node's files are read only twice an hour, so no short life makes up for this. */
  private static final Duration LEAST_NOTICE_FOR_FILES = Duration.ofDays(7);

  /** What a certificate is for. */
  public enum Kind {
    API_SERVER("API server's certificate on "),
    ETCD_CLIENT("etcd client certificate on "),
    ETCD_CLIENT_IN_SECRET("etcd client certificate in "),
    CLUSTER_CA("cluster's CA on "),
    ETCD_CA("etcd CA on "),
    ETCD_CA_IN_SECRET("etcd CA in "),
    FILE("certificate "),
    CA_FILE("CA "),
    /** Its times mean nothing. */
    UNREADABLE_FILE("file ");

    private final String title;

    Kind(String title) {
      this.title = title;
    }

    boolean authority() {
      return this == CLUSTER_CA || this == ETCD_CA || this == ETCD_CA_IN_SECRET || this == CA_FILE;
    }

    String title(String place) {
      return title + place;
    }
  }

  public static CertificateDate of(Kind kind, String place, X509Certificate certificate) {
    return new CertificateDate(
        kind, place, certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  /** One of kubeadm's files. */
  public static CertificateDate inFile(String path, String node, Instant from, Instant until) {
    Kind kind = path.endsWith("ca.crt") ? Kind.CA_FILE : Kind.FILE;
    return new CertificateDate(kind, path + " on " + node, from, until);
  }

  public static CertificateDate unreadable(String path, String node) {
    return new CertificateDate(
        Kind.UNREADABLE_FILE, path + " on " + node, Instant.MAX, Instant.MAX);
  }

  boolean isFileOf(String node) {
    return kind == Kind.FILE && place.endsWith(" on " + node);
  }

  /** Whether somebody should be renewing it now. The replacement of a CA takes months. */
  public boolean awaitsRenewal(Instant now) {
    return kind == Kind.UNREADABLE_FILE || (due(now) && !kind.authority());
  }

  public boolean expired(Instant now) {
    return now.isAfter(notAfter);
  }

  /** Whether it is time to warn. Without the quarter, a short life would be one long warning. */
  boolean due(Instant now) {
    Duration left = Duration.between(now, notAfter);
    return expired(now)
        || (kind == Kind.FILE && left.compareTo(LEAST_NOTICE_FOR_FILES) <= 0)
        || (left.compareTo(kind.authority() ? CA_NOTICE : NOTICE) <= 0
            && left.compareTo(Duration.between(notBefore, notAfter).dividedBy(4)) <= 0);
  }
}
