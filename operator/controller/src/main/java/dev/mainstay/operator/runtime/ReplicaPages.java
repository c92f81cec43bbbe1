package dev.mainstay.operator.runtime;

import dev.mainstay.operator.endpoint.observe.ComponentWatch;
import dev.mainstay.operator.endpoint.report.EndpointMetrics;
import dev.mainstay.operator.etcd.client.MetricsPort;
import dev.mainstay.operator.etcd.recovery.io.RecoveryFileProblems;
import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryNotes;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.protocol.restore.RestoreScript;
import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.runtime.pages.ComponentMetrics;
import dev.mainstay.operator.runtime.pages.ConditionMetrics;
import dev.mainstay.operator.runtime.pages.HttpPages;
import dev.mainstay.operator.runtime.pages.Readiness;
import dev.mainstay.operator.runtime.pages.ReplicaMetrics;
import dev.mainstay.operator.runtime.pages.ReplicaReports;
import dev.mainstay.operator.status.CertificateReport;
import dev.mainstay.operator.web.HtmlPage;
import dev.mainstay.operator.web.ResourceWarning;
import dev.mainstay.operator.web.StatusView;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which pages a replica serves. {@code session} gives null while no API server answers. */
record ReplicaPages(
    Settings settings, Probes probes, Readiness readiness, Supplier<@Nullable Session> session) {
  HttpPages serve() throws IOException {
    var endpointMetrics =
        new EndpointMetrics(
            probes.observer, probes.lookups::expiries, probes.clock, probes.registry);
    var conditionMetrics = new ConditionMetrics(probes.registry);
    var componentMetrics = new ComponentMetrics(probes.registry);
    ReplicaMetrics.register(probes.registry, this::leading, () -> session.get() != null);
    var reports =
        new ReplicaReports(
            settings.node(),
            probes.clock.instant(),
            probes.clock,
            probes.observer,
            probes.targets,
            probes.etcd,
            probes.knownPools,
            now -> new CertificateReport(probes.certificateDates(), settings.layout(), now),
            probes.components::health,
            this::warnings,
            () -> session.get() != null,
            this::leading);
    return new HttpPages(
            new InetSocketAddress(settings.httpPort()),
            probes.json,
            probes.targets::token,
            settings.namespace())
        .check("/healthz", () -> true)
        .check("/readyz", readiness::ever)
        .open(ExcludedNodes.PATH, () -> probes.etcd.exclusions().current().map(ExcludedNodes::page))
        .open(
            LeavingNodes.PATH,
            () ->
                probes.traffic.page(
                    probes.targets.endpoints(),
                    probes.etcd.refusing(),
                    probes.etcd.slowFollowers()))
        .text(
            "/metrics",
            () -> {
              endpointMetrics.refresh();
              componentMetrics.refresh(probes.components.health());
              Session open = session.get();
              conditionMetrics.refresh(
                  open == null ? List.of() : open.informers().endpoints(),
                  open == null ? List.of() : open.informers().topologies(),
                  open == null ? List.of() : probes.knownPools.all());
              return probes.registry.scrape();
            })
        .text(MetricsPort.PATH, probes.etcdMetrics::excerpt)
        .text(RecoveryFileProblems.PATH, probes.recoveryProblems)
        .text(RecoveryFileProblems.CAUSE_PATH, probes.recoveryFileProblem)
        .text(RestoreScript.PAGE, RestoreScript::text)
        .json(NoSpaceRecoveryNotes.PATH, probes.cures::page)
        .json(ComponentWatch.PATH, probes.components::page)
        .json("/observations", reports::observations)
        .report(
            "/status",
            reports::status,
            () -> reports.page().text(),
            () -> HtmlPage.of(StatusView.of(reports.page())));
  }

  private List<ResourceWarning> warnings() {
    Session open = session.get();
    return open == null
        ? List.of()
        : Stream.of(
                ResourceWarning.ofConditions(open.informers().endpoints()),
                ResourceWarning.all(
                    open.informers().endpoints(),
                    open.informers().topologies(),
                    probes.knownPools.all()))
            .flatMap(List::stream)
            .toList();
  }

  private boolean leading() {
    Session open = session.get();
    return open != null && open.leading();
  }
}
