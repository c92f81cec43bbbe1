package dev.mainstay.operator.runtime.pages;

import dev.mainstay.operator.endpoint.report.EndpointPage;
import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.etcd.report.EtcdPage;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.status.CertificateReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.web.StatusView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Everything that one replica knows, for people. Expired certificates and the virtual IPs come
 * first, because people usually read this page when the API does not answer.
 */
public record ReplicaPage(
    String node,
    Instant now,
    boolean apiReachable,
    boolean leading,
    List<EndpointReport> endpoints,
    List<EtcdReport> etcd,
    PoolPage pools,
    CertificateReport certificates,
    ConditionResult components,
    List<ResourceWarning> warnings) {

  public String text() {
    return seenFrom()
        + "\n\n"
        + certificates.warning().map(warning -> warning + "\n\n").orElse("")
        + warnings.stream().map(one -> one.text() + "\n\n").collect(Collectors.joining())
        + EndpointPage.of(endpoints, now)
        + components.message().replace(". ", ".\n")
        + "\n\n"
        + EtcdPage.of(etcd)
        + pools.text()
        + "\n"
        + certificates.table();
  }

  /** The same for a browser. */
  public StatusView view() {
    String down = components.truth() == ConditionStatus.FALSE ? components.message() : "";
    String listed = warnings.stream().map(one -> " " + one.text()).collect(Collectors.joining());
    String warning = (certificates.warning().orElse("") + " " + down + listed).strip();
    return StatusView.of(seenFrom(), warning, endpoints, etcd, pools, now, text());
  }

  private String seenFrom() {
    return "Seen from node %s at %s. The API server %s%s."
        .formatted(
            node,
            now.truncatedTo(ChronoUnit.SECONDS),
            apiReachable ? "answers" : "does NOT answer",
            leading ? ", and this replica is the leader" : "");
  }
}
