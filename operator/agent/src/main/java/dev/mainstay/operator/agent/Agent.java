package dev.mainstay.operator.agent;

import dev.mainstay.operator.agent.action.ActionExecutor;
import dev.mainstay.operator.agent.addresses.Adoption;
import dev.mainstay.operator.agent.addresses.FormerAddresses;
import dev.mainstay.operator.agent.addresses.Reannouncement;
import dev.mainstay.operator.agent.addresses.Takeover;
import dev.mainstay.operator.agent.addresses.UnawarePeerWatch;
import dev.mainstay.operator.agent.addresses.VacancyWatch;
import dev.mainstay.operator.agent.config.ConfigFolder;
import dev.mainstay.operator.agent.config.ConfigLoader;
import dev.mainstay.operator.agent.handover.HandoverToKeepalived;
import dev.mainstay.operator.agent.handover.HandoverToKubeVip;
import dev.mainstay.operator.agent.handover.KeepalivedShutdown;
import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.agent.node.Keepalived.Task;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.redirect.Redirect;
import dev.mainstay.operator.agent.report.ConnectionLoads;
import dev.mainstay.operator.agent.report.HostFiles;
import dev.mainstay.operator.agent.report.ReportBuilder;
import dev.mainstay.operator.agent.watchdog.AddressGuard;
import dev.mainstay.operator.agent.watchdog.InotifyShortage;
import dev.mainstay.operator.agent.watchdog.KeepalivedWatchdog;
import dev.mainstay.operator.agent.watchdog.KubeVipWatchdog;
import dev.mainstay.operator.agent.watchdog.LastResort;
import dev.mainstay.operator.agent.watchdog.LocalHealthChecks;
import dev.mainstay.operator.agent.watchdog.SourceWatch;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The work of the agent. It accepts configurations for keepalived, watches keepalived itself, and
 * reports.
 */
public final class Agent {
  /** The kubelet's configuration changes about once in the life of a cluster. */
  private static final int KUBELET_MILLIS = 60_000;

  /** On a node with few connections the kernel needs some milliseconds for its list of sockets. */
  private static final int SOCKETS_MILLIS = 5000;

  /** A round has a dozen parts, and most of them take less than a millisecond. */
  private static final int LONG_PART_MILLIS = 20;

  private final EndpointAgentContext machine;
  private final ConfigFolder source;
  private final HostFiles host;
  private final LocalHealthChecks healthChecks;
  private final ActionExecutor executor;
  private final SourceWatch sources;
  private final HandoverToKeepalived wait;
  private final HandoverToKubeVip keep;
  private final ConfigLoader configuration;
  private final Redirect redirect;
  private final Takeover takeover = new Takeover();
  private final Adoption adoption = new Adoption();
  private final KeepalivedWatchdog watchdog;
  private final InotifyShortage inotify;
  private final AddressGuard addresses;
  private final LastResort lastResort = new LastResort();
  private final FormerAddresses former = new FormerAddresses();
  private final KeepalivedShutdown shutdown = new KeepalivedShutdown();
  private final KubeVipWatchdog kubeVip = new KubeVipWatchdog();
  private final Reannouncement reannouncement = new Reannouncement();
  private final UnawarePeerWatch unawarePeers;
  private final VacancyWatch vacancies;
  private final ReportBuilder report;
  private Map<String, LoadBalancer> loadBalancers = Map.of();
  private ConnectionLoads loads = ConnectionLoads.NONE;
  private String kubelet = "";
  private long kubeletRead = -KUBELET_MILLIS;
  private List<Integer> listening = List.of();
  private boolean speaksVrrp;
  private long socketsRead = -SOCKETS_MILLIS;

  /** The process that adds and removes the virtual IPs, as the last round saw it. */
  private Task vrrp = Task.NONE;

  /** What one round found out. {@code digests}: of the tokens that may read the report. */
  public record Findings(NodeReport report, int backends, List<String> digests) {
    public Findings {
      digests = List.copyOf(digests);
    }
  }

  /** {@code arp}: makes a socket for each rule, because each one reads its own replies. */
  public Agent(
      EndpointAgentContext machine,
      ConfigFolder source,
      HostFiles host,
      SourceWatch sources,
      Supplier<Arp> arp) {
    this.machine = machine;
    this.source = source;
    this.host = host;
    this.sources = sources;
    this.healthChecks = new LocalHealthChecks(machine);
    this.executor = new ActionExecutor(machine);
    this.wait = new HandoverToKeepalived(machine);
    this.keep = new HandoverToKubeVip(machine);
    this.configuration =
        new ConfigLoader(machine, source, this::observe, adoption, takeover, this::guard);
    this.redirect = new Redirect(machine, this::watchKeepalived);
    this.watchdog =
        new KeepalivedWatchdog(
            machine.label(), "keepalived.conf", KeepalivedWatchdog.ASK_EVERY_MILLIS);
    this.addresses = new AddressGuard(machine, arp.get(), watchdog, executor::carryOut);
    this.unawarePeers = new UnawarePeerWatch(arp.get(), machine.log());
    this.vacancies = new VacancyWatch(source::all, arp.get(), machine.log());
    this.inotify = new InotifyShortage(machine);
    this.report = new ReportBuilder(source.node());
    adoption.resume(observe());
  }

  /** Everything that is done once a second, and whenever something changes. */
  public Findings round() {
    part(this::configure);
    part(this::askLoadBalancers);
    part(this::watchKubeVip);
    part(keep::observe); // before keepalived gives the addresses up
    // One for all rules, because it takes a sixth of the agent's CPU time.
    NodeSnapshot snapshot = observe();
    part(() -> executor.carryOut(shutdown.next(snapshot, machine.label())));
    part(() -> guard(snapshot));
    part(() -> watchSources(snapshot));
    boolean tracks = watchdog.fault().isEmpty() && snapshot.active().hasPeers();
    part(() -> inotify.next(snapshot.keepalived().parent(), tracks));
    part(() -> lend(snapshot));
    part(() -> redirect.next(snapshot));
    part(() -> standIn(redirect.standsIn(snapshot)));
    part(() -> executor.carryOut(reannouncement.next(snapshot, watchdog.fault())));
    NodeReport now = report(snapshot).withConnectionLoad(loads.load());
    return new Findings(
        now.withVacant(vacancies.next(now, snapshot.links(), snapshot.millis())),
        snapshot.backends(),
        host.acceptedTokens());
  }

  /** On a busy node a part may take long, and keepalived may end in the meantime. */
  private void part(Runnable part) {
    long begun = machine.time().millis();
    step(part);
    if (machine.time().millis() - begun >= LONG_PART_MILLIS) {
      watchKeepalived();
    }
  }

  /** Whether {@link #watchKeepalived} has work that cannot wait for the next round. */
  public boolean hurries() {
    return watchdog.isSuspicious() || addresses.isProbing();
  }

  /**
   * Looks only after keepalived, between two rounds. While it works, that costs much less than a
   * round. While it does not, another node takes over, and this one must lose the virtual IPs soon.
   */
  public void watchKeepalived() {
    boolean ended =
        vrrp.runs() && !new Task(vrrp.pid(), machine.node().processState(vrrp.pid())).runs();
    if (ended || hurries()) {
      guard();
    }
  }

  private void guard() {
    if (machine.files().active().exists()) {
      step(() -> guard(observe()));
    }
  }

  private void guard(NodeSnapshot snapshot) {
    vrrp = snapshot.keepalived().vrrp();
    addresses.look(
        snapshot,
        vip ->
            snapshot
                .active()
                .all()
                .vrrp(vip.address())
                .map(Vrrp::source)
                .filter(machine.files()::isSourceLost)
                .isEmpty(),
        others -> kubeVip.next(snapshot, machine.label(), others),
        others -> lastResort.next(snapshot, others),
        others -> former.next(snapshot, others));
  }

  private void watchSources(NodeSnapshot snapshot) {
    sources.yieldIn(
        unawarePeers.next(snapshot.active().all(), snapshot.links(), snapshot.millis()));
    sources.observe(snapshot.links());
  }

  private void askLoadBalancers() {
    List<String> statuses = new ArrayList<>();
    loadBalancers = healthChecks.loadBalancers(statuses::add);
    loads = loads.next(statuses, machine.time().millis());
  }

  private void watchKubeVip() {
    AgentConfig active = machine.files().active();
    if (!active.isKeepalived()) {
      kubeVip.observe(
          active,
          machine.node().links(),
          machine.time().millis(),
          healthChecks::kubeVipAnswers,
          this::withheld,
          machine.time().now());
    }
  }

  /** Whatever fails must not keep the agent from watching keepalived. */
  private void step(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      machine.log("a step of this reconciliation failed: " + e);
    }
  }

  private void configure() {
    switch (configuration.next()) {
      // Now, because keepalived reads the files of new source addresses when it reloads.
      case ACCEPTED -> sources.observe(machine.node().links());
      case LEFT -> redirect.end();
      case NONE -> {}
    }
    configuration.reload();
  }

  private void lend(NodeSnapshot snapshot) {
    executor.carryOut(takeover.next(snapshot, watchdog.fault()));
    executor.carryOut(adoption.next(snapshot, source::servedElsewhere));
  }

  /**
   * Looks after virtual IPs that pass from one program to the other. Returns false if there are
   * none.
   */
  public boolean await() {
    return wait.observe() || keep.observe();
  }

  /** Whether the configuration in force has work for {@link #await}. */
  public boolean mayPass() {
    AgentConfig active = machine.files().active();
    return active.awaits() || !active.all().keeps().isEmpty();
  }

  /** kube-vip asks the load balancers the same before it announces an address by BGP. */
  private Optional<String> withheld() {
    if (loadBalancers.values().stream().noneMatch(HttpResponses::allowsRoute)) {
      return Optional.of("FAULT");
    }
    return healthChecks.hasBgpSession() ? Optional.empty() : Optional.of("NO_BGP_SESSION");
  }

  private NodeSnapshot observe() {
    AgentConfig active = machine.files().active();
    return new NodeSnapshot(
        machine.time().millis(),
        active,
        machine.files().waiting(),
        active.isKeepalived() ? machine.files().states() : kubeVip.states(),
        machine.files().keepalived(machine.node()),
        machine.node().links(),
        loadBalancers);
  }

  private void standIn(boolean may) {
    if (may == machine.files().standsIn()) {
      return;
    }
    if (may) {
      machine.log("no node has a healthy load balancer: falling back to the local API server");
    }
    try {
      machine.files().standIn(may);
    } catch (IOException e) {
      machine.log("cannot update the fallback file for keepalived's check: " + e.getMessage());
    }
  }

  private NodeReport report(NodeSnapshot snapshot) {
    if (snapshot.millis() - kubeletRead >= KUBELET_MILLIS) {
      kubeletRead = snapshot.millis();
      kubelet = host.kubeletServer();
    }
    if (snapshot.millis() - socketsRead >= SOCKETS_MILLIS) {
      socketsRead = snapshot.millis();
      listening = machine.node().listening();
      speaksVrrp = machine.node().speaksVrrp();
    }
    return report.next(
        snapshot,
        new ReportBuilder.Facts(
            watchdog.fault(),
            configuration.refused(),
            redirect.problem(),
            inotify.problem(),
            listening,
            speaksVrrp,
            kubelet),
        machine.time().now());
  }
}
