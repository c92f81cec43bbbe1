package dev.mainstay.e2e.services;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.AddressPoolStatus.AddressStatus;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Manual;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The AddressPools of a lab cluster. Pools may use the addresses 128 to 250 of the nodes' subnet,
 * because nothing else in the lab does.
 */
public record Pools(KubeadmCluster cluster) {
  static final Duration LIMIT = Duration.ofMinutes(3);
  static final Duration PAUSE = Duration.ofSeconds(1);

  /** Turns the feature on, and waits until every replica of the operator has it. */
  public static Pools enable(Mainstay mainstay) {
    mainstay.set("addressPools.enabled=true");
    return new Pools(mainstay.cluster());
  }

  /** The same, and Mainstay also serves Services without a class. */
  public static Pools enableWithoutClass(Mainstay mainstay) {
    mainstay.set("addressPools.enabled=true", "addressPools.servicesWithoutClass=true");
    return new Pools(mainstay.cluster());
  }

  /** Returns the address of the nodes' subnet with this last byte. */
  public String address(int host) {
    return cluster.subnet().address(host);
  }

  /** Returns a range of the nodes' subnet as an entry of {@code spec.addresses}. */
  public String range(int first, int last) {
    return address(first) + "-" + address(last);
  }

  /** The same in this family. */
  public String range(Family family, int first, int last) {
    return cluster.subnet().address(family, first) + "-" + cluster.subnet().address(family, last);
  }

  /**
   * Creates or changes a pool. Does not wait.
   *
   * @param addresses entries of {@code spec.addresses}, separated by commas
   * @param fields other fields of the spec, such as {@code autoAssign: false}
   */
  public void apply(String name, String addresses, String... fields) {
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: AddressPool
        metadata: {name: %s}
        spec:
          addresses: [%s]
          %s
        """
            .formatted(name, addresses, String.join("\n  ", fields)));
  }

  /**
   * Applies the block of {@code docs/services.md} with this title, in the nodes' subnet, and
   * returns it.
   */
  public String applyFromGuide(String title) {
    String block = Manual.block(title).text().replace("192.0.2.", cluster.subnet().prefix() + ".");
    cluster.apply(block);
    return block;
  }

  public AddressPool get(String name) {
    return Serialization.unmarshal(
        cluster
            .read("/apis/mainstay.dev/v1alpha1/addresspools/" + name)
            .orThrow("get addresspool " + name),
        AddressPool.class);
  }

  /** Waits until the status is about the current spec and {@code reached} accepts it. */
  public AddressPoolStatus await(String name, String what, Predicate<AddressPoolStatus> reached) {
    return Waiting.untilSeen(
            "pool " + name + " says " + what,
            LIMIT,
            PAUSE,
            () -> get(name),
            pool ->
                pool.getStatus() != null
                    && Objects.equals(
                        pool.getMetadata().getGeneration(), pool.getStatus().observedGeneration())
                    && reached.test(pool.getStatus()))
        .getStatus();
  }

  /** Waits until the pool is ready on this many nodes. */
  public void awaitReady(String name, int nodes) {
    var _ =
        await(
            name,
            "that it is ready on " + nodes + " nodes",
            s -> isTrue(s, "Ready").isPresent() && (nodes + "/" + nodes).equals(s.readyNodes()));
  }

  /** Waits until this condition is True for this reason, and returns its message. */
  public String awaitTrue(String name, String type, String reason) {
    AddressPoolStatus status =
        await(
            name,
            type + " with " + reason,
            s -> isTrue(s, type).filter(c -> c.reason().equals(reason)).isPresent());
    return isTrue(status, type).orElseThrow().message();
  }

  /** Waits until both the condition Stalled and an Event give this reason. Returns the message. */
  public String awaitStalled(String name, String reason) {
    String message = awaitTrue(name, "Stalled", reason);
    new Events(cluster, "AddressPool", name).await(reason, "");
    return message;
  }

  private static Optional<Condition> isTrue(AddressPoolStatus status, String type) {
    return Conditions.find(status.conditions(), type).filter(c -> c.status().equals("True"));
  }

  /**
   * Waits until {@code reached} accepts what the status says about an address, and returns that.
   */
  public AddressStatus awaitAddress(
      String name, String address, String what, Predicate<AddressStatus> reached) {
    AddressPoolStatus status =
        await(
            name,
            "that " + address + " " + what,
            s -> find(s, address).filter(reached).isPresent());
    return find(status, address).orElseThrow();
  }

  /** Waits until the status names this node as the holder of an address. */
  public void awaitHolder(String name, String address, LabNode node) {
    var _ =
        awaitAddress(name, address, "is on " + node.name(), a -> node.name().equals(a.holder()));
  }

  /** Waits until an address has a holder and a node that would take over. Returns the holder. */
  public LabNode awaitHolderWithBackup(String name, String address) {
    AddressStatus seen =
        awaitAddress(
            name,
            address,
            "has a holder and a backup",
            a -> a.holder() != null && a.backups() != null && !a.backups().isEmpty());
    return cluster.node(Objects.requireNonNull(seen.holder()));
  }

  private static Optional<AddressStatus> find(AddressPoolStatus status, String address) {
    return Optional.ofNullable(status.addresses()).stream()
        .flatMap(List::stream)
        .filter(a -> a.address().equals(address))
        .findFirst();
  }

  /** Returns the nftables tables of all pools on a node, with their rules. */
  public String portFilters(LabNode node) {
    String script =
        "nft list tables | grep 'mainstay.pool' | while read -r table; do nft \"list $table\"; done";
    return cluster.exec(node, "sh", "-c", script).orThrow("nft on " + node.name());
  }

  /** Deletes a pool, if it exists. Does not wait. */
  public void delete(String name) {
    cluster
        .kubectl("delete", "addresspool", name, "--ignore-not-found", "--wait=false")
        .orThrow("delete addresspool " + name);
  }

  /** Waits until a pool, its DaemonSet, its ConfigMap and its pods no longer exist. */
  public void awaitGone(String name) {
    var _ =
        Waiting.untilSeen(
            "nothing is left of pool " + name,
            LIMIT,
            PAUSE,
            () ->
                cluster
                        .kubectl("get", "addresspool", name, "--ignore-not-found", "-o", "name")
                        .orThrow("get addresspool")
                    + cluster
                        .kubectl(
                            "get",
                            "daemonsets,configmaps,pods",
                            "-n",
                            Mainstay.NAMESPACE,
                            "-l",
                            "mainstay.dev/pool=" + name,
                            "-o",
                            "name")
                        .orThrow("get the parts of pool " + name),
            String::isEmpty);
  }
}
