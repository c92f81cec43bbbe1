package dev.mainstay.operator.web;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.CertificateReport;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.Layout;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplicaPageTest {
  private static final Instant NOW = Instant.parse("2026-01-02T03:14:15.926Z");

  @Test
  void verdictAndStepsComeBeforeTheDetails() throws IOException {
    // Given
    var view =
        new EndpointView(
            Map.of(ip("192.0.2.100"), new AddressView("cp-1", true, NOW, null)),
            Map.of(),
            List.of());
    var nothing = new ObjectMapper().readValue("{}", EtcdTopologyStatus.class);
    var etcd = new EtcdReport("main", "cp-2", null, null, false, nothing, null, List.of());
    var endpoint = EndpointReport.of("main", view, List.of(), NOW);

    // When
    String page =
        new ReplicaPage(
                "cp-2",
                NOW.minusSeconds(60),
                NOW,
                false,
                false,
                List.of(endpoint),
                List.of(etcd),
                PoolPage.EMPTY,
                new CertificateReport(CertificateDates.NONE, Layout.KUBEADM, NOW),
                ComponentHealth.NONE.line(),
                List.of(
                    new ResourceWarning(
                        "EtcdTopology", "main", new Warning("Why", "cp-1", "Act."))))
            .text();

    // Then
    assertThat(page)
        .startsWith("NOT KNOWN: Whether etcd has a quorum is not known.\n")
        .containsSubsequence(
            "Also: This node cannot reach the API.\n",
            "NEXT STEPS",
            "Seen from node cp-2 at 2026-01-02T03:14:15Z. It has watched since 2026-01-02T03:13:15Z.",
            "EtcdTopology main, Why: Act.\n",
            "VIRTUAL IP 192.0.2.100 (main) answers",
            "etcd main: Unknown");
  }
}
