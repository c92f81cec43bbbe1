package dev.mainstay.operator.status;

import dev.mainstay.operator.status.CertificateDate.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The certificates that one replica has read.
 *
 * @param silent nodes whose API server showed no certificate at the last attempt. {@code dates} has
 *     the one that it showed before, if any
 */
public record CertificateDates(List<CertificateDate> dates, List<String> silent) {
  public static final CertificateDates NONE = new CertificateDates(List.of(), List.of());

  public CertificateDates {
    dates = List.copyOf(dates);
    silent = List.copyOf(silent);
  }

  /** When the certificate of this node's API server expires. */
  public Optional<Instant> notAfter(String node) {
    return dates.stream()
        .filter(date -> date.kind() == Kind.API_SERVER && date.place().equals(node))
        .map(CertificateDate::notAfter)
        .findFirst();
  }

  /** Whether no API server was asked yet. */
  public boolean pending() {
    return silent.isEmpty() && !anyServed();
  }

  boolean anyServed() {
    return dates.stream().anyMatch(date -> date.kind() == Kind.API_SERVER && !remembered(date));
  }

  boolean remembered(CertificateDate date) {
    return date.kind() == Kind.API_SERVER && silent.contains(date.place());
  }
}
