package dev.mainstay.operator.web;

import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.CertificateReport;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.Layout;
import java.time.Instant;
import java.util.List;

/** Pages of the node cp-3, which has watched for a day. */
public final class PageSamples {
  private PageSamples() {}

  public static ReplicaPage of(
      List<EndpointReport> endpoints, List<EtcdReport> etcd, PoolPage pools, Instant now) {
    return new ReplicaPage(
        "cp-3",
        now.minusSeconds(86_400),
        now,
        true,
        false,
        endpoints,
        etcd,
        pools,
        new CertificateReport(CertificateDates.NONE, Layout.KUBEADM, now),
        ComponentHealth.NONE.line(),
        List.of());
  }
}
