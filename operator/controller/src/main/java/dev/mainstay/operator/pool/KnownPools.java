package dev.mainstay.operator.pool;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.operator.pool.cluster.Agents;
import dev.mainstay.operator.pool.cluster.Agents.Agent;
import dev.mainstay.operator.pool.cluster.Informers;
import dev.mainstay.operator.pool.report.PoolPage;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolReport;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pools as each replica knows them, for its pages. It keeps them while the API is down. */
public final class KnownPools {
  private final Agents agents;
  private volatile List<AddressPool> pools = List.of();
  private volatile @Nullable SharedIndexInformer<AddressPool> informer;

  public KnownPools(Agents agents) {
    this.agents = agents;
  }

  /** Follows the pools until {@link #stop}. */
  public void watch(KubernetesClient client) {
    informer = Informers.started(client.resources(AddressPool.class), () -> {});
  }

  public void stop() {
    SharedIndexInformer<AddressPool> running = informer;
    if (running != null) {
      pools = all();
      informer = null;
      running.close();
    }
  }

  public List<AddressPool> all() {
    SharedIndexInformer<AddressPool> running = informer;
    return running != null && running.hasSynced() ? running.getStore().list() : pools;
  }

  /**
   * Asks the agents, for at most a second.
   *
   * @param virtualIps gives the holders of an endpoint's address
   */
  public PoolPage page(Function<IpAddress, Optional<List<String>>> virtualIps) {
    List<AddressPool> known =
        all().stream().sorted(Comparator.comparing(p -> p.getMetadata().getName())).toList();
    Map<Agent, PoolReport> reports =
        agents.ask(known.stream().flatMap(KnownPools::agents).toList(), Map.of());
    return new PoolPage(
        known.stream()
            .flatMap(
                pool ->
                    PoolPage.rows(
                        pool,
                        agents(pool).flatMap(a -> Stream.ofNullable(reports.get(a))).toList(),
                        virtualIps))
            .toList());
  }

  private static Stream<Agent> agents(AddressPool pool) {
    AddressPoolStatus status = pool.getStatus();
    if (status == null || status.nodes() == null || status.statusPort() == null) {
      return Stream.of();
    }
    int port = status.statusPort();
    return status.nodes().stream()
        .flatMap(
            node ->
                IpAddress.parse(String.valueOf(node.address()))
                    .map(ip -> new Agent(node.name(), ip, port))
                    .stream());
  }
}
