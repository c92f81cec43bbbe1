package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.Impairment;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Whether kube-proxy works on this node. It calls itself healthy before its first sync and after a
 * firewall has flushed its rules, so the kernel is asked too.
 */
final class ProxyHealth {
  private static final int PORT = 10256;
  private static final int SILENT_MILLIS = 2500;
  private static final int LOOK_MILLIS = 500;
  private static final long NEVER = Long.MIN_VALUE / 2;

  /** Replacements of kube-proxy may answer on its port, but without this field. */
  private static final String ELIGIBLE = "\"nodeEligible\"";

  private static final Pattern DELETED = Pattern.compile(ELIGIBLE + "\\s*:\\s*false");

  private final PoolHost host;
  private final Path proc;
  private final ProxyWatch.Client client;
  private final Map<Family, Observation> observed = new EnumMap<>(Family.class);
  private volatile Reply reply = new Reply(new Answer(200, ""), false, false, NEVER);

  private record Reply(Answer health, boolean kubeProxy, boolean nodeDeleted, long millis) {
    boolean differsFrom(Reply before) {
      return health.status() != before.health.status() || millis - before.millis >= SILENT_MILLIS;
    }
  }

  /** {@code rulesAt}: when the kernel last had the rules. */
  private record Observation(Set<Impairment> impairments, Reply reply, long rulesAt, long millis) {}

  ProxyHealth(PoolHost host, Path root, ProxyWatch.Client client) {
    this.host = host;
    this.proc = root.resolve("proc");
    this.client = client;
  }

  /**
   * May wait, so another thread than that of the rounds calls it. Returns whether there is news.
   */
  boolean ask() {
    Reply before = reply;
    Reply now = page("/healthz").map(this::read).orElse(before);
    reply = now;
    return now.differsFrom(before);
  }

  private Reply read(Answer answer) {
    boolean deleted = DELETED.matcher(answer.body()).find();
    // On such a node, /healthz fails although kube-proxy works.
    Answer health = deleted ? page("/livez").orElse(reply.health()) : answer;
    return new Reply(health, answer.body().contains(ELIGIBLE), deleted, host.time().millis());
  }

  /** kube-proxy's socket on [::] takes IPv4 too. */
  private Optional<Answer> page(String path) {
    return client.ask(HostSystem.LOOPBACK.socket(PORT), path);
  }

  boolean hasAnsweredSince(long millis) {
    return reply.millis() >= millis;
  }

  /** Whether kube-proxy has run here, and was not removed together with its rules. */
  boolean isExpected(Family family) {
    Observation now = observation(family);
    return reply.kubeProxy() && now.rulesAt() == now.millis();
  }

  Set<Impairment> impairments(Family family) {
    return observation(family).impairments();
  }

  private Observation observation(Family family) {
    long now = host.time().millis();
    Observation last =
        observed.getOrDefault(family, new Observation(Set.of(), reply, NEVER, NEVER));

    if (now - last.millis() >= LOOK_MILLIS || reply.differsFrom(last.reply())) {
      last = observe(family, last.rulesAt(), now);
      observed.put(family, last);
    }
    return last;
  }

  private Observation observe(Family family, long rulesAt, long now) {
    Set<Impairment> found = EnumSet.noneOf(Impairment.class);
    Reply last = reply;
    boolean silent = now - last.millis() >= SILENT_MILLIS;
    if (silent) {
      found.add(Impairment.PROXY_SILENT);
    } else if (!isHealthy(family, last.health())) {
      found.add(Impairment.PROXY_UNHEALTHY);
    }
    if (last.nodeDeleted()) {
      found.add(Impairment.NODE_DELETED);
    }
    if (hasRules(family)) {
      if (hasLine(family, "sys/net/ipv4/ip_forward", "sys/net/ipv6/conf/all/forwarding", "0")) {
        found.add(Impairment.NO_FORWARDING);
      }
      return new Observation(found, last, now, now);
    }
    // The rules of iptables-legacy cannot be seen through nftables.
    if (now - rulesAt < LocalPodReadiness.MEMORY_MILLIS
        || (!silent
            && last.kubeProxy()
            && !hasLine(family, "net/ip_tables_names", "net/ip6_tables_names", "nat"))) {
      found.add(Impairment.NO_RULES);
    }
    return new Observation(found, last, rulesAt, now);
  }

  /** kube-proxy answers 503 if one family is unwell. Newer versions say in the body which one. */
  private static boolean isHealthy(Family family, Answer answer) {
    String fine = "(?i)\"" + family + "\"\\s*:\\s*\\{[^}]*\"healthy\"\\s*:\\s*true";
    return answer.status() != 503 || Pattern.compile(fine).matcher(answer.body()).find();
  }

  /** In the mode iptables or nftables. These chains have rules even without any Service. */
  private boolean hasRules(Family family) {
    HostSystem node = host.node();
    return (node.hasNftRules(family, "nat", "KUBE-SERVICES")
            && node.hasNftRules(family, "nat", "PREROUTING"))
        || node.hasNftRules(family, "kube-proxy", "services");
  }

  private boolean hasLine(Family family, String ipv4File, String ipv6File, String line) {
    String text = RunFolder.read(proc.resolve(family == Family.IPV4 ? ipv4File : ipv6File));
    return text != null && text.lines().anyMatch(line::equals);
  }
}
