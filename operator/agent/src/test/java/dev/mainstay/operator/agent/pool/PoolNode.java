package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.FakeArp;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.protocol.pool.ServicePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node of a pool with its agent, a network that answers ARP, and a kube-proxy. */
final class PoolNode {
  static final IpAddress ADDRESS = IpAddress.of("192.0.2.200");
  static final IpAddress PEER = IpAddress.of("192.0.2.12");
  static final String OWN_MAC = "02:00:00:00:00:11";
  static final List<PoolMember> SEATS =
      List.of(
          new PoolMember("a", "eth0", IpAddress.of("192.0.2.11")),
          new PoolMember("b", "eth0", PEER));

  /** With an even router id, the address prefers "a". */
  static final Instance INSTANCE = new Instance(ADDRESS, 60, SEATS);

  final FakeNode node = new FakeNode();
  final FakeWire wire = new FakeWire(this);

  /** kube-proxy's answers by port. */
  final Map<Integer, Answer> proxyAnswers = new HashMap<>();

  /** The pages of the other agents. */
  PeerWatch.Client peers = (_, _) -> Optional.empty();

  /** Whether something has asked for a round since the last one. */
  boolean woken;

  final String name;
  final ConfigVersions versions = new ConfigVersions();

  /** Whether the socket for neighbour discovery fails. */
  boolean ipv6Fails;

  private final Path root;
  private final Path run;
  private ProxyWatch proxy;
  private ProxyHealth health;
  PoolAgent agent;

  PoolNode(Path root) throws IOException {
    this(root, "a");
  }

  PoolNode(Path root, String name) throws IOException {
    this.name = name;
    this.root = root;
    this.run = root.resolve("run/mainstay");
    node.mac = OWN_MAC;
    node.outputs.put("nft list", "packets 1");
    node.rules = FilterTable.RULES;
    node.rulesByTable.put("mainstay_pool_0_ipv6", 0);
    Files.createDirectories(PoolAgent.offered(root));
    startAgent();
  }

  static PoolConfig config(List<Instance> instances, Use... uses) {
    return new PoolConfig(new PoolSlot(0), 100, List.of("a", "b"), instances, List.of(uses));
  }

  static Use use(Integer... healthPorts) {
    return new Use(ADDRESS, List.of(ServicePort.of("80/TCP")), List.of(healthPorts));
  }

  void startAgent() throws IOException {
    var host = new PoolHost(name, new PoolSlot(0), node, new RunFolder(run), node, node.log::add);
    proxy = new ProxyWatch(List.of(), this::askProxy, node);
    health = new ProxyHealth(host, root, this::askProxy);
    var watch =
        new PeerWatch((from, to) -> peers.fetch(from, to), Runnable::run, () -> woken = true);
    agent =
        new PoolAgent(
            host,
            root,
            this::socket,
            proxy,
            new Handovers(health, versions, watch),
            new HearingChecks(host, wire, wire),
            _ -> {});
  }

  private Optional<Answer> askProxy(InetSocketAddress to, String path) {
    return path.equals("/livez")
        ? Optional.of(new Answer(200, ""))
        : Optional.ofNullable(proxyAnswers.get(to.getPort()));
  }

  void askProxy() {
    woken |= health.ask();
    woken |= proxy.ask(true);
  }

  /** As the entrypoint does. */
  void startKeepalived() throws IOException {
    new RunFolder(run).tell();
    Files.writeString(run.resolve("keepalived.pid"), "7");
    Files.writeString(run.resolve("vrrp.pid"), "8");
    node.processes.putAll(Map.of(7L, 'S', 8L, 'S'));
  }

  /** Brings the configuration into force, with a running keepalived. */
  PoolReport begin(PoolConfig config) throws IOException {
    capacity(config.text());
    run(50);
    startKeepalived();
    return run(1000);
  }

  void capacity(String text) throws IOException {
    Files.writeString(PoolAgent.offered(root).resolve(PoolConfig.KEY), text);
  }

  /** Does a round every 50 ms, and returns the last report. */
  PoolReport run(int millis) throws IOException {
    PoolReport report = null;
    for (int passed = 0; passed < millis; passed += 50) {
      node.sleep(50);
      report = round();
      askProxy();
    }
    return report;
  }

  PoolReport round() throws IOException {
    woken = false;
    Path answer = run.resolve("json/keepalived.json");
    if (!Files.exists(answer) || Files.size(answer) == 0) {
      Files.writeString(answer, "[]");
    }
    return agent.round();
  }

  /** Writes a file below /proc. */
  void proc(String file, String text) throws IOException {
    Path path = root.resolve("proc").resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  boolean isReleased() throws IOException {
    return isReleased(ADDRESS);
  }

  boolean isReleased(IpAddress address) throws IOException {
    return Integer.parseInt(Files.readString(run.resolve("released-" + address)).strip()) == 1;
  }

  /** As keepalived does through its FIFO. */
  void reportState(String state) throws IOException {
    new RunFolder(run).remember(ADDRESS, new VrrpState(state, node.now()));
  }

  private Arp socket() {
    return new FakeArp(node) {
      @Override
      public void probe(String nic, String mac, IpAddress address) throws IOException {
        if (ipv6Fails && address.family() == Family.IPV6) {
          throw new IOException("no IPv6");
        }
        super.probe(nic, mac, address);
      }
    };
  }
}
