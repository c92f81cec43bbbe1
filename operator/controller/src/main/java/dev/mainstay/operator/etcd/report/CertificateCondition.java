package dev.mainstay.operator.etcd.report;

import static dev.mainstay.operator.etcd.quorum.MemberResult.titles;
import static dev.mainstay.operator.etcd.report.MemberConditions.notObserved;

import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EtcdReason;
import java.time.Duration;
import java.util.List;

/** The condition CertificatesValid, about the certificates on the members' client port. */
final class CertificateCondition {
  private static final String RENEW =
      " Renew it (if kubeadm issued it: kubeadm certs renew all) and restart the member, one at a"
          + " time.";

  private CertificateCondition() {}

  static ConditionResult of(TopologyView view) {
    List<MemberResult> expired = view.certificateEndsWithin(Duration.ZERO);
    List<MemberResult> expiring = view.certificateEndsWithin(Rules.CERTIFICATE_EXPIRING);
    if (!expired.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EtcdReason.EXPIRED,
          "%s: its serving certificate has expired, so clients reject it."
                  .formatted(titles(expired))
              + RENEW);
    }
    if (!expiring.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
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
    return new ConditionResult(
        ConditionStatus.TRUE,
        EtcdReason.VALID,
        "The certificates that members presented are valid for more than %d days."
            .formatted(Rules.CERTIFICATE_EXPIRING.toDays()));
  }
}
