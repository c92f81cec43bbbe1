package dev.mainstay.operator.pool.report;

import dev.mainstay.api.v1alpha1.AddressPoolStatus.AddressStatus;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.plan.Cluster;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.PoolReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who has an address in use.
 *
 * @param backups nodes that would take it over; null for the address of an endpoint, whose own
 *     status tells that
 * @param line the condition of its Services
 * @param settling whether it has lacked a single holder or a backup for only a short time. That is
 *     not reported yet
 */
public record HolderStatus(
    IpAddress address,
    List<String> holders,
    @Nullable List<String> backups,
    ConditionResult line,
    boolean settling) {
  public static HolderStatus of(PoolNodes nodes, IpAddress address, Cluster cluster) {
    return nodes.pool().borrows()
        ? ofEndpoint(nodes.pool(), address, cluster)
        : ofRange(nodes, address);
  }

  private static HolderStatus ofEndpoint(Pool pool, IpAddress address, Cluster cluster) {
    List<String> holders =
        cluster.endpoint(pool).stream()
            .flatMap(endpoint -> Cluster.served(endpoint).stream())
            .filter(vip -> address.toString().equals(vip.address()))
            .flatMap(vip -> Stream.ofNullable(vip.holder()))
            .toList();
    ConditionResult line =
        holders.isEmpty()
            ? new ConditionResult(
                ConditionStatus.UNKNOWN,
                PoolReason.NOT_OBSERVED,
                "The holder of %s is not known. See: kubectl describe controlplaneendpoint %s"
                    .formatted(address, pool.spec().controlPlaneEndpoint()))
            : held(address, holders.getFirst());
    return new HolderStatus(address, holders, null, line, false);
  }

  private static HolderStatus ofRange(PoolNodes nodes, IpAddress address) {
    List<String> holders = in(State.HOLDS, nodes, address);
    List<String> backups = in(State.BACKUP, nodes, address);
    List<String> withoutPod = in(State.NO_POD, nodes, address);
    Optional<String> fault = fault(nodes, address);
    ConditionResult line;
    if (holders.isEmpty()) {
      line = nobody(nodes, address, withoutPod);
    } else if (holders.size() > 1) {
      line =
          new ConditionResult(
              ConditionStatus.FALSE,
              PoolReason.SEVERAL_HOLDERS,
              ("The nodes %s all have %s, so they do not receive each other's advertisements."
                          + " Allow VRRP (protocol 112)")
                      .formatted(String.join(", ", holders), address)
                  + " between them. Or, if another program has left it on a node, remove it there.");
    } else if (fault.isPresent()) {
      line =
          new ConditionResult(
              ConditionStatus.FALSE,
              PoolReason.HOLDER_IMPAIRED,
              "Node %s has %s, but %s. The address moves when a healthier node responds on the pool's port."
                  .formatted(holders.getFirst(), address, fault.get()));
    } else if (backups.isEmpty()) {
      line =
          new ConditionResult(
              ConditionStatus.TRUE,
              PoolReason.NO_BACKUP,
              "%s No other node could take it over. %s"
                  .formatted(
                      held(address, holders.getFirst()).message(),
                      withoutPod.isEmpty()
                          ? "Add a node to %s, or repair one.".formatted(nodes.pool().subject())
                          : "Run a ready pod on one of: " + String.join(", ", withoutPod) + "."));
    } else {
      line = held(address, holders.getFirst());
    }
    boolean lacksNode = holders.isEmpty() || backups.isEmpty();
    return new HolderStatus(
        address, holders, backups, lacksNode ? withBlockedJoin(line, nodes) : line, false);
  }

  /** Another node or pod is no remedy while that node cannot join. */
  private static ConditionResult withBlockedJoin(ConditionResult line, PoolNodes nodes) {
    List<String> down = nodes.downWithSeat();
    if (down.isEmpty() || nodes.joining().isEmpty()) {
      return line;
    }
    String wait =
        "%s cannot join the pool without an answer from %s, or two nodes might hold the address. Start what is down, or, once the machine is off, run \"kubectl delete node %s\". "
            .formatted(
                String.join(", ", nodes.joining()),
                String.join(", ", down),
                String.join(" ", down));
    return new ConditionResult(line.status(), line.reason(), wait + line.message());
  }

  private static Optional<String> fault(PoolNodes nodes, IpAddress address) {
    return nodes.reports().values().stream()
        .flatMap(report -> report.address(address).stream())
        .filter(entry -> entry.state() == State.HOLDS && !entry.detail().isEmpty())
        .map(PoolReport.Address::detail)
        .findFirst();
  }

  private static ConditionResult nobody(
      PoolNodes nodes, IpAddress address, List<String> withoutPod) {
    String machine = nodes.foreign().get(address);
    if (machine != null) {
      String text = Problem.foreignOwner(address, machine).message();
      return new ConditionResult(
          ConditionStatus.FALSE, PoolReason.FOREIGN_OWNER, "No node holds the address: " + text);
    }
    String see = "See: kubectl describe addresspool " + nodes.pool().name();
    List<String> silent =
        nodes.all().stream()
            .filter(n -> n.ready() && nodes.report(n).isEmpty())
            .map(Node::name)
            .toList();
    if (!silent.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.UNKNOWN,
          PoolReason.NOT_OBSERVED,
          "No reporting node has %s, but %s may have it. %s"
              .formatted(address, Problem.some(silent), see));
    }
    if (!withoutPod.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          PoolReason.NO_READY_POD,
          "No node has %s, because spec.externalTrafficPolicy is Local. Run a ready pod on one of: %s."
              .formatted(address, String.join(", ", withoutPod)));
    }
    List<String> unhealthy = in(State.PROXY_UNHEALTHY, nodes, address);
    return new ConditionResult(
        ConditionStatus.FALSE,
        PoolReason.NO_HOLDER,
        "No node has %s. %s"
            .formatted(
                address,
                unhealthy.isEmpty()
                    ? see
                    : "kube-proxy is unhealthy on %s: check its log."
                        .formatted(Problem.some(unhealthy))));
  }

  private static ConditionResult held(IpAddress address, String holder) {
    return new ConditionResult(
        ConditionStatus.TRUE, PoolReason.AS_EXPECTED, "Node %s has %s.".formatted(holder, address));
  }

  private static List<String> in(State state, PoolNodes nodes, IpAddress address) {
    return nodes.all().stream()
        .filter(
            node ->
                nodes
                    .report(node)
                    .flatMap(r -> r.address(address))
                    .filter(a -> a.state() == state)
                    .isPresent())
        .map(Node::name)
        .toList();
  }

  public Optional<String> holder() {
    return holders.size() == 1 ? Optional.of(holders.getFirst()) : Optional.empty();
  }

  /** Whether one node has the address, and another could take it. */
  boolean isWhole() {
    return line.reason() == PoolReason.AS_EXPECTED;
  }

  /** What the last status says of the address; it is new if that says nothing. */
  HolderStatus asBefore(Optional<AddressStatus> before) {
    Optional<String> holder = holder().or(() -> before.map(AddressStatus::holder));
    ConditionResult waiting =
        new ConditionResult(
            ConditionStatus.UNKNOWN,
            PoolReason.NOT_OBSERVED,
            "Waiting for a node to take %s.".formatted(address));
    return new HolderStatus(
        address,
        holder.stream().toList(),
        holder().isPresent() ? backups : before.map(AddressStatus::backups).orElse(backups),
        holder.map(node -> held(address, node)).orElse(waiting),
        true);
  }
}
