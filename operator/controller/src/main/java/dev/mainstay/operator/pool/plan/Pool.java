package dev.mainstay.operator.pool.plan;

import dev.mainstay.api.v1alpha1.AddressPoolSpec;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A pool with what is stored for it.
 *
 * @param deleted whether the resource is being deleted, or is gone already
 * @param config what its nodes were told last; empty if the ConfigMap is new, lost or damaged
 * @param unreadable why a part of its spec cannot be read. Then nothing of the pool may change
 */
public record Pool(
    String name,
    AddressPoolSpec spec,
    boolean deleted,
    Optional<AddressPoolStatus> status,
    Optional<PoolConfig> config,
    Ledger ledger,
    Optional<String> unreadable) {
  /** A pool whose spec can be read. */
  public Pool(
      String name,
      AddressPoolSpec spec,
      boolean deleted,
      Optional<AddressPoolStatus> status,
      Optional<PoolConfig> config,
      Ledger ledger) {
    this(name, spec, deleted, status, config, ledger, Optional.empty());
  }

  /** The start of a message about it. */
  public String subject() {
    return "AddressPool " + name;
  }

  /** Whether it offers the virtual IPs of an endpoint, and has no addresses of its own. */
  public boolean borrows() {
    return spec.controlPlaneEndpoint() != null;
  }

  /** Its selector for a message, such as {@code {lb=yes, rack In [a, b]}}. */
  String selectorText() {
    Stream<String> labels =
        spec.nodeLabels().entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .sorted();
    Stream<String> expressions =
        Stream.ofNullable(spec.nodeSelector())
            .flatMap(selector -> selector.matchExpressions().stream())
            .map(
                e ->
                    e.key()
                        + " "
                        + e.operator()
                        + (e.values().isEmpty() ? "" : " [" + Problem.some(e.values()) + "]"));
    return Stream.concat(labels, expressions).collect(Collectors.joining(", ", "{", "}"));
  }

  public boolean sharesAcrossNamespaces() {
    return spec.shareAcrossNamespaces();
  }

  public List<Instance> instances() {
    return config.map(PoolConfig::instances).orElse(List.of());
  }

  public List<String> speakers() {
    return config.map(PoolConfig::speakers).orElse(List.of());
  }

  /** Nodes that the others know as a peer. */
  public Set<String> members() {
    return instances().stream()
        .flatMap(instance -> instance.seats().stream())
        .map(PoolConfig.PoolMember::node)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The addresses in use according to the last status. */
  public List<AddressPoolStatus.AddressStatus> shown() {
    return status.map(AddressPoolStatus::addresses).orElse(List.of());
  }

  /** Addresses that its nodes know, or that are in use. The status tells of a lost ConfigMap's. */
  public Set<IpAddress> owned() {
    Set<IpAddress> owned = new TreeSet<>(ledger.used());
    instances().forEach(instance -> owned.add(instance.address()));
    if (config.isEmpty()) {
      shown().forEach(entry -> IpAddress.parse(entry.address()).ifPresent(owned::add));
    }
    return owned;
  }
}
