package dev.mainstay.operator.endpoint.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.endpoint.plan.AllocationCheck;
import dev.mainstay.operator.endpoint.plan.Leftovers;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.SlotAllocator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Knows which endpoint has which slot and VRRP router ids. There are three sources:
 *
 * <ul>
 *   <li>written: an annotation of the endpoint's keepalived ConfigMap. It stays when the resource
 *       is deleted and its data plane is not.
 *   <li>claimed: what this process has written or is about to write. Endpoints are reconciled at
 *       the same time, and the cache does not have yet what another reconcile has just written.
 *       Without claims two endpoints that are applied together would get the same numbers, and keep
 *       them.
 *   <li>lost: the status still shows the numbers when somebody has deleted the ConfigMap.
 * </ul>
 */
public final class Allocations {
  private final ObjectReader json;
  private final String namespace;
  private final Map<String, Allocation> claimed = new HashMap<>();

  /** {@code namespace}: where the ConfigMaps are. */
  public Allocations(ObjectMapper json, String namespace) {
    // Fields that only a newer version knows are ignored, so that a downgrade works. A missing
    // number is damage: read as 0, it would be a slot like any other.
    this.json =
        json.readerFor(Allocation.class)
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
    this.namespace = namespace;
  }

  /**
   * Claims these numbers, unless another endpoint has claimed one of them. Then its name is
   * returned, and nothing is claimed.
   */
  public synchronized Optional<String> claim(String endpoint, Allocation wanted) {
    Optional<String> other =
        claimed.entrySet().stream()
            .filter(e -> !e.getKey().equals(endpoint) && clash(e.getValue(), wanted))
            .map(Map.Entry::getKey)
            .min(Comparator.naturalOrder());
    if (other.isEmpty()) {
      claimed.put(endpoint, wanted);
    }
    return other;
  }

  /** Drops the claim of a deleted resource. If its data plane stays, so does the ConfigMap. */
  public synchronized void release(String endpoint) {
    claimed.remove(endpoint);
  }

  private synchronized Map<String, Allocation> claimed() {
    return Map.copyOf(claimed);
  }

  private static boolean clash(Allocation a, Allocation b) {
    return a.slot() == b.slot() || !Collections.disjoint(a.routerIds(), b.routerIds());
  }

  /**
   * Returns the numbers of this endpoint and of the others.
   *
   * <p>Throws IllegalStateException if the endpoint's own annotation is damaged: new numbers would
   * change every running daemon.
   *
   * @param configMaps of all endpoints
   * @param existing names of all resources
   */
  AllocationCheck numbers(
      ControlPlaneEndpoint endpoint, Collection<ConfigMap> configMaps, Set<String> existing) {
    String name = endpoint.getMetadata().getName();
    Map<String, Allocation> written = new TreeMap<>();
    Map<String, String> damaged = new TreeMap<>();
    configMaps.forEach(config -> read(config, written, damaged));
    String damage = damaged.get(name);
    if (damage != null) {
      throw new IllegalStateException(damage + ". " + AllocationCheck.repair(name, namespace));
    }
    Map<String, Allocation> claims = claimed();
    Map<String, Allocation> others = new HashMap<>(written);
    others.putAll(claims);
    others.remove(name);
    Map<String, Set<IpAddress>> leftovers = new HashMap<>();
    // A resource that was refused has agents and numbers, but no node got a configuration.
    Set<String> configured =
        configMaps.stream()
            .filter(config -> config.getData() != null && !config.getData().isEmpty())
            .map(config -> config.getMetadata().getLabels().get(Labels.ENDPOINT))
            .collect(Collectors.toSet());
    written.forEach(
        (owner, a) ->
            leftovers.put(owner, configured.contains(owner) ? a.instances().keySet() : Set.of()));
    damaged.keySet().forEach(owner -> leftovers.put(owner, Set.of()));
    leftovers.keySet().removeAll(existing);
    return new AllocationCheck(
        name,
        new SlotAllocator(
            Optional.ofNullable(written.getOrDefault(name, claims.get(name))),
            lost(endpoint.getStatus()),
            others),
        damaged,
        new Leftovers(namespace, leftovers));
  }

  private void read(
      ConfigMap config, Map<String, Allocation> written, Map<String, String> damaged) {
    String text = Labels.annotation(config, Labels.ALLOCATION);
    if (text == null) {
      return;
    }
    String owner = config.getMetadata().getLabels().get(Labels.ENDPOINT);
    try {
      Allocation allocation = json.readValue(text);
      complaint(allocation)
          .ifPresentOrElse(
              why -> damaged.put(owner, damage(config, why)), () -> written.put(owner, allocation));
    } catch (JsonProcessingException e) {
      damaged.put(owner, damage(config, "it is not the JSON of an allocation"));
    }
  }

  private static Optional<String> complaint(@Nullable Allocation allocation) {
    if (allocation == null) {
      return Optional.of("it is empty");
    }
    if (!new PortSlot(allocation.slot()).exists()) {
      return Optional.of("there is no slot " + allocation.slot());
    }
    return allocation.routerIds().stream()
        .filter(id -> id < 1 || id > 255)
        .findFirst()
        .map(id -> "there is no router id " + id);
  }

  private static String damage(ConfigMap config, String why) {
    return "annotation %s of ConfigMap %s is damaged (%s)"
        .formatted(Labels.ALLOCATION, config.getMetadata().getName(), why);
  }

  /**
   * Reads the numbers from the status. Empty before the first complete roll-out, because until then
   * the status may show numbers that were only planned.
   */
  static Optional<Allocation> lost(@Nullable ControlPlaneEndpointStatus status) {
    if (status == null
        || status.failover() == null
        || status.ports() == null
        || status.virtualIPs() == null) {
      return Optional.empty();
    }
    var slot = PortSlot.of(status.ports().status());
    if (!slot.exists()) {
      return Optional.empty();
    }
    Map<IpAddress, Allocation.Instance> instances = new TreeMap<>();
    for (var vip : status.virtualIPs()) {
      Integer routerId = vip.routerId();
      String nic = vip.iface();
      if (routerId == null || nic == null || vip.candidates() == null) {
        continue;
      }
      Map<String, Allocation.VrrpMember> seats = new TreeMap<>();
      // The status has the holder's interface only. It is used for the other nodes, too, until
      // their agents report theirs.
      vip.candidates()
          .forEach(c -> seats.put(c.node(), new Allocation.VrrpMember(c.priority(), nic, null)));
      IpAddress.parse(vip.address())
          .ifPresent(a -> instances.put(a, new Allocation.Instance(routerId, seats)));
    }
    return Optional.of(new Allocation(slot.number(), instances));
  }
}
