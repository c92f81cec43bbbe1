package dev.mainstay.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.status.CertificateDate.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateReportTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final CertificateDate GOOD = date(Kind.API_SERVER, "cp-1", 365, 300);

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          kind,                  life, left, reason,              says
          API_SERVER,            365,  91,   Valid,               before 2026-04-02T00:00:00Z
          API_SERVER,            365,  90,   CertificateExpiring, on cp-2 expires at 2026-04-01T00:00:00Z
          API_SERVER,            365,  3,    CertificateExpiring, run kubeadm certs renew all
          API_SERVER,            365,  -1,   CertificateExpired,  on cp-2 expired at 2025-12-31T00:00:00Z
          API_SERVER,            40,   11,   Valid,               certificate on cp-2
          API_SERVER,            40,   10,   CertificateExpiring, docs/maintenance.md#certificates
          ETCD_CLIENT,           365,  90,   CertificateExpiring, etcd client certificate on cp-2
          ETCD_CLIENT_IN_SECRET, 365,  90,   CertificateExpiring, into the Secret
          CLUSTER_CA,            3650, 366,  Valid,               CA on cp-2
          CLUSTER_CA,            3650, 365,  AuthorityExpiring,   Replace the CA
          ETCD_CA,               3650, -1,   CertificateExpired,  Replace the CA
          """)
  void warnsInTimeAndSaysWhatWasNotChecked(
      Kind kind, int life, int left, String reason, String says) {
    // When
    CertificateReport report = report(List.of(GOOD, date(kind, "cp-2", life, left)));

    // Then
    assertThat(report.line().reason().text()).isEqualTo(reason);
    assertThat(report.line().message())
        .contains(says, "Not checked: ", "kubeadm certs check-expiration");
    assertThat(report.warning().isEmpty()).isEqualTo(reason.equals("Valid"));
  }

  @Test
  void unreadableFileIsNeverValidAndHidesNoExpiry() {
    var damaged = CertificateDate.unreadable("admin.conf", "cp-2");
    var expiring = date(Kind.API_SERVER, "cp-1", 365, 3);

    assertThat(report(List.of(GOOD, damaged)).line().status()).isEqualTo(ConditionStatus.UNKNOWN);
    assertThat(report(List.of(GOOD, damaged)).table()).containsPattern("cp-2 +not readable");
    assertThat(report(List.of(expiring, damaged)).line().status()).isEqualTo(ConditionStatus.FALSE);
  }

  @Test
  void expiringAuthorityDoesNotHideACertificate() {
    var dates =
        List.of(date(Kind.ETCD_CA, "cp-1", 3650, 50), date(Kind.API_SERVER, "cp-1", 365, 80));

    assertThat(report(dates).line().reason()).isEqualTo(EndpointReason.CERTIFICATE_EXPIRING);
  }

  @ParameterizedTest
  @CsvSource({"300, UNKNOWN", "-1, FALSE"})
  void rememberedDateWarnsButProvesNothing(int left, ConditionStatus status) {
    // When
    CertificateReport report = report(List.of(date(Kind.API_SERVER, "cp-1", 365, left)), "cp-1");

    // Then
    assertThat(report.line().status()).isEqualTo(status);
    assertThat(report.table()).contains("cp-1 (as last seen)", "cp-1 (no answer)");
  }

  @ParameterizedTest
  @CsvSource({"K3S, restart k3s", "RKE2, restart rke2-server"})
  void commandsFitTheDistribution(Layout layout, String command) {
    var read = new CertificateDates(List.of(date(Kind.API_SERVER, "cp-1", 365, 3)), List.of());

    assertThat(new CertificateReport(read, layout, NOW).line().message())
        .contains(command)
        .doesNotContain("kubeadm");
  }

  @Test
  void manyNodesFitIntoAnEventWithTheMostUrgentFirst() {
    var dates = IntStream.range(0, 64).mapToObj(i -> date(Kind.API_SERVER, "cp-" + i, 365, 70 - i));

    assertThat(report(dates.toList()).line().message())
        .startsWith("The API server's certificate on cp-63 ")
        .hasSizeLessThan(990);
  }

  private static CertificateReport report(List<CertificateDate> dates, String... silent) {
    return new CertificateReport(new CertificateDates(dates, List.of(silent)), Layout.KUBEADM, NOW);
  }

  private static CertificateDate date(Kind kind, String place, int lifeDays, int daysLeft) {
    Instant end = NOW.plus(Duration.ofDays(daysLeft));
    return new CertificateDate(kind, place, end.minus(Duration.ofDays(lifeDays)), end);
  }
}
