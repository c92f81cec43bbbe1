package dev.mainstay.operator.web;

import dev.mainstay.operator.endpoint.report.EndpointPage;
import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.etcd.report.EtcdPage;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.status.CertificateReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.Timestamps;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Everything that one replica knows, for people.
 *
 * @param since when this replica began to watch
 */
public record ReplicaPage(
    String node,
    Instant since,
    Instant now,
    boolean apiReachable,
    boolean leading,
    List<EndpointReport> endpoints,
    List<EtcdReport> etcd,
    PoolPage pools,
    CertificateReport certificates,
    ConditionResult components,
    List<ResourceWarning> warnings) {

  /** For a terminal: the verdict, the next steps, and the details. */
  public String text() {
    StatusView view = StatusView.of(this);
    return view.headline().text() + "\n" + seenFrom() + "\n\n" + view.text();
  }

  String details() {
    return certificates.warning().map(warning -> warning + "\n\n").orElse("")
        + warnings.stream().map(one -> one.text() + "\n\n").collect(Collectors.joining())
        + EndpointPage.of(endpoints, now)
        + components.message().replace(". ", ".\n")
        + "\n\n"
        + EtcdPage.of(etcd)
        + pools.text()
        + "\n"
        + certificates.table();
  }

  String seenFrom() {
    return "Seen from node %s%s at %s. It has watched since %s."
        .formatted(
            node,
            leading ? ", whose operator leads," : "",
            Timestamps.format(now),
            Timestamps.format(since));
  }
}
