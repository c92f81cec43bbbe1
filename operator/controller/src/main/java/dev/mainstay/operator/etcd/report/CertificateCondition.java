package dev.mainstay.operator.etcd.report;

import static dev.mainstay.operator.etcd.quorum.Finding.titles;
import static dev.mainstay.operator.etcd.report.MemberConditions.notObserved;

import dev.mainstay.operator.etcd.quorum.Finding;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Line;
import dev.mainstay.operator.status.Truth;
import java.time.Duration;
import java.util.List;

/** The condition CertificatesValid, about the certificates on the members' client port. */
final class CertificateCondition {
  private static final String RENEW =
      " Renew it (if kubeadm issued it: kubeadm certs renew all) and restart the member, one at a"
          + " time.";

  private CertificateCondition() {}

  static Line of(TopologyView view) {
    List<Finding> expired = view.certificateEndsWithin(Duration.ZERO);
    List<Finding> expiring = view.certificateEndsWithin(Rules.CERTIFICATE_EXPIRING);
    if (!expired.isEmpty()) {
      return new Line(
          Truth.FALSE,
          EtcdReason.EXPIRED,
          "%s: its serving certificate has expired, so clients reject it."
                  .formatted(titles(expired))
              + RENEW);
    }
    if (!expiring.isEmpty()) {
      return new Line(
          Truth.FALSE,
          EtcdReason.EXPIRING,
          "%s: its serving certificate expires within %d days; members[].certNotAfter says"
                  .formatted(titles(expiring), Rules.CERTIFICATE_EXPIRING.toDays())
              + " when."
              + RENEW);
    }
    if (view.findings().stream()
        .allMatch(f -> view.latest().place(f.member()).servedUntil() == null)) {
      return notObserved("No member presented a certificate.");
    }
    return new Line(
        Truth.TRUE,
        EtcdReason.VALID,
        "The certificates that members presented are valid for more than %d days."
            .formatted(Rules.CERTIFICATE_EXPIRING.toDays()));
  }
}
