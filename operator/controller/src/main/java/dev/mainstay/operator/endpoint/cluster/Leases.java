package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.rollout.PassLeases;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Deletable;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Clock;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The Leases of kube-vip. */
public record Leases(KubernetesClient client, String namespace, Clock clock) {
  private static final int ATTEMPTS = 5;
  private static final String OPERATOR = "mainstay";

  /**
   * A kube-vip may go on running on a node whose kubelet is dead. It must not get the address back
   * before the node is repaired.
   */
  private static final Duration TAKEN = Duration.ofDays(365);

  private static final Duration RENEWED = Duration.ofSeconds(20);

  /** For the holder's request. */
  private static final Duration MARGIN = Duration.ofMillis(500);

  private static final Duration LOOK = Duration.ofMillis(100);

  /**
   * By virtual IP, the node that has its Lease. Empty if no kube-vip moves the addresses.
   *
   * @param daemonSets of the endpoint
   */
  Map<IpAddress, String> holders(String endpoint, Map<Component, DaemonSet> daemonSets) {
    Map<IpAddress, String> holders = new TreeMap<>();
    daemonSets.forEach(
        (component, set) -> {
          List<IpAddress> addresses = Labels.addresses(set);
          if (component.further() && !addresses.isEmpty()) {
            String holder = holder(Names.lease(endpoint, component.network()));
            addresses.forEach(address -> holders.put(address, holder));
          }
        });
    return holders;
  }

  private String holder(String name) {
    Lease lease = client.leases().inNamespace(namespace).withName(name).get();
    String holder = lease == null ? null : lease.getSpec().getHolderIdentity();
    return holder == null ? "" : holder;
  }

  /**
   * Takes the Leases of these components, so that no kube-vip gets the addresses while all of them
   * end. Called again and again until then.
   */
  void take(String endpoint, Set<Component> components) {
    components.stream()
        .map(component -> Names.lease(endpoint, component.network()))
        .distinct()
        .forEach(this::take);
  }

  private void take(String name) {
    ZonedDateTime now = ZonedDateTime.now(clock);
    for (int i = 0; i < ATTEMPTS; i++) {
      Lease lease = client.leases().inNamespace(namespace).withName(name).get();
      if (lease == null || isOurs(lease.getSpec(), now)) {
        return;
      }
      lease.getSpec().setHolderIdentity(OPERATOR);
      lease.getSpec().setLeaseDurationSeconds((int) TAKEN.toSeconds());
      lease.getSpec().setRenewTime(now);
      if (tryUpdate(lease).isPresent()) {
        return;
      }
    }
  }

  private static boolean isOurs(LeaseSpec lease, ZonedDateTime now) {
    ZonedDateTime renewed = lease.getRenewTime();
    return OPERATOR.equals(lease.getHolderIdentity())
        && renewed != null
        && Duration.between(renewed, now).abs().compareTo(RENEWED) < 0;
  }

  /** Fails if the Lease has just been renewed. Empty then. */
  private Optional<Lease> tryUpdate(Lease lease) {
    try {
      return Optional.of(client.resource(lease).update());
    } catch (KubernetesClientException e) {
      if (!ServerSideApply.isConflict(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Gives back what {@link #take} has taken, because kube-vip is wanted again. */
  void giveBack(String endpoint) {
    all(endpoint)
        .filter(
            lease -> {
              Lease now = lease.get();
              return now != null && OPERATOR.equals(now.getSpec().getHolderIdentity());
            })
        .forEach(Deletable::delete);
  }

  /** Only while no kube-vip of the endpoint runs. */
  void delete(String endpoint) {
    all(endpoint).forEach(Deletable::delete);
  }

  private Stream<Resource<Lease>> all(String endpoint) {
    return IntStream.range(0, PortSlot.NETWORKS)
        .mapToObj(network -> Names.lease(endpoint, network))
        .map(name -> client.leases().inNamespace(namespace).withName(name));
  }

  /**
   * Writes the successor's name into the Lease, and waits until the successor has renewed it and
   * the old holder has seen that. If the old holder ended before, it would give the Lease to
   * nobody.
   *
   * @param from nodes that may have it
   * @return the old holder; empty if another node has the Lease, or if it changes all the time
   */
  Optional<String> pass(String name, Set<String> from, PassLeases step) {
    for (int i = 0; i < ATTEMPTS; i++) {
      Lease lease = client.leases().inNamespace(namespace).withName(name).get();
      String holder = lease == null ? null : lease.getSpec().getHolderIdentity();
      if (lease == null || holder == null || !from.contains(holder)) {
        return Optional.empty();
      }
      lease.getSpec().setHolderIdentity(step.successor());
      lease.getSpec().setLeaseDurationSeconds(step.seconds());
      Optional<Lease> passed = tryUpdate(lease);
      if (passed.isPresent()) {
        awaitRenewal(name, passed.get(), Duration.ofSeconds(step.retrySeconds()));
        return Optional.of(holder);
      }
    }
    return Optional.empty();
  }

  /** The old holder looks once in each period, and the successor after 2.2 periods at most. */
  private void awaitRenewal(String name, Lease passed, Duration period) {
    pause(period.plus(MARGIN));
    for (long waited = 0; waited < period.toMillis() * 3 / 2; waited += LOOK.toMillis()) {
      Lease now = client.leases().inNamespace(namespace).withName(name).get();
      if (now == null
          || !Objects.equals(now.getSpec().getRenewTime(), passed.getSpec().getRenewTime())) {
        return;
      }
      pause(LOOK);
    }
  }

  private static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
