package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.pool.Impairment;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** Tells the user of the impairments that last and need a repair. */
final class FaultTexts {
  private static final int BRIEF_MILLIS = 5000;
  private static final int RESTART_MILLIS = 20_000;

  private final Map<Impairment, HoldTimer> timers = new EnumMap<>(Impairment.class);
  private final Set<Impairment> lasting = EnumSet.noneOf(Impairment.class);

  /** Call it in each round. */
  void observe(Collection<Assessment> all, long millis) {
    Set<Impairment> now = EnumSet.noneOf(Impairment.class);
    all.forEach(one -> now.addAll(one.faults()));
    lasting.clear();
    for (Impairment fault : Impairment.values()) {
      int patience = fault == Impairment.PROXY_SILENT ? RESTART_MILLIS : BRIEF_MILLIS;
      if (timers
              .computeIfAbsent(fault, _ -> new HoldTimer())
              .lasts(now.contains(fault), patience, millis)
          && !text(fault).isEmpty()) {
        lasting.add(fault);
      }
    }
  }

  /** The worst fault of the node; empty text if there is none. */
  String worst() {
    return worstOf(lasting);
  }

  String worstOf(Set<Impairment> faults) {
    return faults.stream()
        .filter(lasting::contains)
        .max(Comparator.naturalOrder())
        .map(FaultTexts::text)
        .orElse("");
  }

  private static String text(Impairment fault) {
    return switch (fault) {
      case CORDONED, NODE_DELETED, NO_READY_POD -> "";
      case OLD_CONFIGURATION, OLD_PORTS ->
          "the pool's newest configuration is not applied: check that the kubelet runs and"
              + " reaches the API";
      case PROXY_SILENT -> "kube-proxy does not answer on 127.0.0.1:10256: check its pod";
      case NETWORK_UNAVAILABLE ->
          "the Node has the condition NetworkUnavailable: check the network plugin's pod";
      case PROXY_UNHEALTHY -> "kube-proxy is unhealthy: check its log";
      case NO_FORWARDING ->
          "the kernel forwards no packets: set net.ipv4.ip_forward, or net.ipv6.conf.all.forwarding, to 1";
      case NO_RULES ->
          "kube-proxy's rules are missing: restart its pod, and keep the firewall from flushing them";
    };
  }
}
