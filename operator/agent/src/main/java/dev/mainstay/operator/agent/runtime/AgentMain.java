package dev.mainstay.operator.agent.runtime;

import dev.mainstay.operator.agent.Agent;
import dev.mainstay.operator.agent.config.ConfigFolder;
import dev.mainstay.operator.agent.kernel.LinuxArp;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.node.LocalNode;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.agent.pages.LoadBalancerPage;
import dev.mainstay.operator.agent.pages.NodePages;
import dev.mainstay.operator.agent.report.ArpWatch;
import dev.mainstay.operator.agent.report.HostFiles;
import dev.mainstay.operator.agent.watchdog.NotifyFifoReader;
import dev.mainstay.operator.agent.watchdog.SourceWatch;
import dev.mainstay.operator.protocol.http.PageServer;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReportWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;

/**
 * The process of the node agent. It runs until it is killed. Whatever fails is tried again, because
 * nobody else watches keepalived.
 */
public final class AgentMain {
  /** Between two looks while the virtual IPs may soon pass from one program to the other. */
  private static final long WATCH_MILLIS = 250;

  /** A process that dies closes its files first, and still seems to run for a moment. */
  private static final long DYING_MILLIS = 1000;

  /** Between two looks while keepalived waits for another program, or does not work. */
  private static final long LOOK_MILLIS = 100;

  private final AgentClock clock = new AgentClock();
  private final Workers workers = new Workers(clock, this::log);
  private final String version;
  private final EndpointAgentContext machine;
  private final Agent agent;
  private final SourceWatch sources;
  private final BackgroundWatches deadConnections;
  private final ArpWatch arp = new ArpWatch(new LinuxArp(), this::log);
  private final Figures figures;
  private final NodePages pages;
  private final Changes changes;

  /** When keepalived last closed its FIFO. */
  private volatile long closed = clock.millis();

  /**
   * Creates the agent.
   *
   * @param root folder in which the agent finds all its files; {@code /} except in tests
   */
  AgentMain(Map<String, String> env, Path root) throws IOException {
    String node = env.getOrDefault("NODE_NAME", "");
    var slot = PortSlot.of(Integer.parseInt(env.getOrDefault("MAINSTAY_SLOT_BASE", "9440")));
    String jar = AgentMain.class.getPackage().getImplementationVersion();
    version = jar == null ? "dev" : jar;
    Path configurations = root.resolve("etc/mainstay/vip");
    var files = new RunFolder(root.resolve("run/mainstay"));
    machine = new EndpointAgentContext(new LocalNode(clock::millis), files, slot, clock, this::log);
    var held = new HeldAddresses(machine);
    sources = new SourceWatch(machine, held::update);
    int pagePort = Integer.parseInt(env.getOrDefault("MAINSTAY_HTTP_PORT", "9430"));
    deadConnections = new BackgroundWatches(machine, held, sources, pagePort);
    agent =
        new Agent(
            machine,
            new ConfigFolder(configurations, node),
            new HostFiles(
                root.resolve("etc/mainstay/token/accepted"), root.resolve("host/kubelet.conf")),
            sources,
            LinuxArp::new);
    figures = new Figures(version);
    pages =
        new NodePages(
            node,
            () -> figures.text() + deadConnections.metrics(),
            new LoadBalancerPage(slot.healthPortA(), clock::millis),
            new LoadBalancerPage(slot.healthPortB(), clock::millis),
            deadConnections::clientsPage,
            deadConnections.partialFailures()::page);
    changes = new Changes(configurations, files.folder().resolve("vrrp"));
  }

  /**
   * The environment is that of the DaemonSet.
   *
   * @param args none, or in tests the folder that stands for {@code /}
   */
  public static void main(String[] args) throws IOException {
    Workers.restartForIpv6();
    new AgentMain(System.getenv(), Path.of(args.length == 0 ? "/" : args[0])).run();
  }

  /** Never returns. */
  void run() {
    log(
        "agent of slot %d, generation %d active"
            .formatted(machine.slot().number(), machine.files().active().generation()));
    if (!System.getProperty("java.vm.info", "").contains("sharing")) {
      log("the AOT cache does not fit the JVM's options or files: startup takes longer");
    }
    workers.start("pages", this::serve);
    workers.start("states", this::readStates);
    workers.start("files", changes::watchFolders);
    workers.start("sources", sources::run);
    workers.watchRounds();
    round();
    log("ready %d ms after the start of the JVM".formatted(figures.ready()));
    workers.start("wake-up", deadConnections::wakeClients);
    workers.start("backends", deadConnections::watchBackends);
    workers.start("exclusions", deadConnections::watchExclusions);
    workers.start(
        "partial-failures", () -> deadConnections.partialFailures().run(clock::untilNextRound));
    while (true) {
      pause();
      round();
    }
  }

  /** The port may be in use for a while. The agent has to watch keepalived all the same. */
  private void serve() throws IOException {
    var at = new InetSocketAddress(machine.slot().statusPort());
    try (var server = new PageServer(at, pages, clock::millis)) {
      server.run();
    }
  }

  /** The end of the FIFO tells that keepalived may have died, so nobody has to keep looking. */
  private void readStates() throws IOException {
    var reader = new NotifyFifoReader(machine);
    while (true) {
      reader.readToEnd();
      closed = clock.millis();
      changes.tell();
    }
  }

  private void round() {
    workers.roundBegins();
    try {
      Agent.Findings found = agent.round();
      var others = arp.next(found.report(), clock.millis());
      NodeReport report =
          deadConnections
              .partialFailures()
              .after(deadConnections.after(found).withAlsoAnswering(others), found.digests());
      pages.show(new NodePages.Content(status(report), found.backends(), found.digests()));
    } catch (RuntimeException e) {
      log("reconciliation failed: " + e);
    }
  }

  private String status(NodeReport report) {
    return NodeReportWriter.of(
        new NodeReport.Answer(
            machine.slot().number(), new NodeReport.Answer.Agent(version, clock.now()), report));
  }

  /** Waits for the next round or the next change, whichever comes first. */
  private void pause() {
    long end = clock.millis() + clock.untilNextRound();
    while (true) {
      long look = lookAround();
      long left = Math.max(0, end - clock.millis());
      if (changes.await(Math.min(left, look)) || left <= look) {
        return;
      }
      agent.watchKeepalived();
    }
  }

  /** Does the work between two rounds. Returns the longest time until it is due again. */
  private long lookAround() {
    if (agent.await() || agent.hurries() || clock.millis() - closed < DYING_MILLIS) {
      return LOOK_MILLIS;
    }
    return agent.mayPass() ? WATCH_MILLIS : Long.MAX_VALUE;
  }

  private void log(String line) {
    System.err.println(clock.now() + " " + line);
  }
}
