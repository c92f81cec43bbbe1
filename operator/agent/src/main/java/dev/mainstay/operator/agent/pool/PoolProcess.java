package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.backends.LocalNetwork;
import dev.mainstay.operator.agent.kernel.LinuxArp;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.LocalNode;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.agent.pages.PoolPages;
import dev.mainstay.operator.agent.report.HostFiles;
import dev.mainstay.operator.agent.runtime.AgentClock;
import dev.mainstay.operator.agent.runtime.Changes;
import dev.mainstay.operator.agent.runtime.Workers;
import dev.mainstay.operator.agent.wakeup.PeerPages;
import dev.mainstay.operator.agent.watchdog.NotifyFifoReader;
import dev.mainstay.operator.agent.watchdog.SourceWatch;
import dev.mainstay.operator.protocol.http.AnswerLimit;
import dev.mainstay.operator.protocol.http.ConnectionPool;
import dev.mainstay.operator.protocol.http.PageServer;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The process of a pool's agent. Whatever fails is tried again. */
public final class PoolProcess {
  /** Between two rounds while something is under way. */
  private static final long HURRY_MILLIS = 50;

  /** A process that dies closes its files first, and still seems to run for a moment. */
  private static final long DYING_MILLIS = 200;

  private static final long NEW_PORT_MILLIS = 200;
  private static final Duration PROXY_PATIENCE = Duration.ofMillis(500);

  /** Half of the pod's grace period. */
  private static final long END_MILLIS = 5000;

  private final AgentClock clock = new AgentClock();
  private final Workers workers = new Workers(clock, this::log);
  private final ConfigVersions versions = new ConfigVersions();
  private final PoolPages pages =
      new PoolPages(clock::millis, hash -> versions.stored(hash, clock.millis()));
  private final ProblemLog failures = new ProblemLog(this::log);
  private final CountDownLatch ended = new CountDownLatch(1);
  private final PoolHost host;
  private final Path tokens;
  private final Changes changes;
  private final ProxyWatch proxy;
  private final ProxyHealth health;
  private final SourceWatch sources;
  private final PoolAgent agent;

  /** Wakes the thread that asks kube-proxy. */
  private final Changes newPorts = new Changes();

  private volatile boolean ending;
  private List<Link> links = List.of();

  /** {@code root}: folder in which the agent finds all its files. */
  public PoolProcess(Map<String, String> env, Path root) throws IOException {
    host =
        new PoolHost(
            env.getOrDefault("NODE_NAME", ""),
            new PoolSlot(Integer.parseInt(env.getOrDefault("MAINSTAY_POOL_SLOT", "0"))),
            new LocalNode(clock::millis),
            new RunFolder(root.resolve("run/mainstay")),
            clock,
            this::log);
    tokens = root.resolve("etc/mainstay/token/accepted");
    changes = new Changes(PoolAgent.offered(root));
    var connections = new ConnectionPool(() -> clock.millis() * 1_000_000, AnswerLimit.SMALL);
    ProxyWatch.Client client =
        (server, path) -> connections.answer(server, path, "", PROXY_PATIENCE);
    health = new ProxyHealth(host, root, client);
    proxy =
        new ProxyWatch(
            IpAddress.parseAll(List.of(env.getOrDefault("HOST_IPS", "").split(",", -1))),
            client,
            clock);
    sources = new SourceWatch(host, this::wakeIfChanged);
    PeerPages peerPages =
        PeerPages.overHttp(
            host.slot().statusPort(), PeerReport.PATH, AnswerLimit.SMALL, clock::millis);
    var peers =
        new PeerWatch(
            (source, peer) -> peerPages.fetch(source, peer, HostFiles.acceptedTokens(tokens)),
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("peers").factory()),
            changes::tell);
    agent =
        new PoolAgent(
            host,
            root,
            LinuxArp::new,
            proxy,
            new Handovers(health, versions, peers),
            new HearingChecks(host, new LocalNetwork(), new LinuxArp()),
            sources::observe);
  }

  /** Returns when the process was told to end. */
  public void run() {
    log("agent of the pool in slot " + host.slot().number());
    Runtime.getRuntime().addShutdownHook(new Thread(this::awaitEnd));
    workers.start("pages", this::serve);
    workers.start("states", this::readStates);
    workers.start("files", changes::watchFolders);
    workers.start("sources", sources::run);
    workers.start("kube-proxy", this::askProxy);
    workers.watchRounds();
    do {
      round();
      var _ = changes.await(ending || agent.hurries() ? HURRY_MILLIS : clock.untilNextRound());
    } while (!(ending && agent.end()));
    ended.countDown();
  }

  private void round() {
    workers.roundBegins();
    try {
      boolean knewOfNewPorts = proxy.hasNewPorts();
      pages.show(agent.round().text(), agent.forPeers(), HostFiles.acceptedTokens(tokens));
      if (!knewOfNewPorts && proxy.hasNewPorts()) {
        newPorts.tell();
      }
      failures.report("");
    } catch (RuntimeException e) {
      failures.report("reconciliation failed: " + e);
    }
  }

  /** The rounds go on meanwhile, because a keepalived that has died leaves its addresses. */
  private void awaitEnd() {
    ending = true;
    changes.tell();
    try {
      if (!ended.await(END_MILLIS, TimeUnit.MILLISECONDS)) {
        log("keeping the port filter, because the node may still have an address");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void wakeIfChanged(List<Link> now) {
    if (!now.equals(links)) {
      links = now;
      changes.tell();
    }
  }

  private void serve() throws IOException {
    var at = new InetSocketAddress(host.slot().statusPort());
    try (var server = new PageServer(at, pages, clock::millis)) {
      server.run();
    }
  }

  /** Logs keepalived's states. The end of the FIFO tells that keepalived may have died. */
  private void readStates() throws IOException {
    var reader = new NotifyFifoReader(host);
    while (true) {
      reader.readToEnd();
      changes.tell();
      clock.sleep(DYING_MILLIS);
      changes.tell();
    }
  }

  private void askProxy() {
    long due = 0;
    while (true) {
      boolean all = clock.millis() >= due;
      if (all && health.ask()) {
        changes.tell();
      }
      if (proxy.ask(all)) {
        changes.tell();
      }
      if (all) {

        due = clock.millis() + clock.untilNextRound();
      }
      var _ = newPorts.await(proxy.hasNewPorts() ? NEW_PORT_MILLIS : due - clock.millis());
    }
  }

  private void log(String line) {
    System.err.println(clock.now() + " " + line);
  }
}
