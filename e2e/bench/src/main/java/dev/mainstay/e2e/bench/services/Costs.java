package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.NodeUsage;
import dev.mainstay.e2e.bench.result.ServiceResult.Growth;
import dev.mainstay.e2e.bench.result.ServiceResult.Idle;
import dev.mainstay.e2e.bench.result.Usage;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebService;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures the CPU time and memory of the pool's pods and of the operator. */
record Costs(Mainstay mainstay, MainstayPool pool, KubernetesClient api) {
  /** The kubelet's values are up to 15 s old. */
  private static final Duration SETTLE = Duration.ofSeconds(20);

  private static final Duration AT_REST = Duration.ofSeconds(60);
  private static final int OTHER_SERVICES = 5000;
  private static final int AT_ONCE = 16;
  private static final int LOOKS = 3;
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);
  private static final double MIB = 1024 * 1024;

  /** Measures the pool's pods while every address is in use and nothing happens. */
  Idle idle(boolean local) {
    new Services(mainstay.cluster())
        .apply(
            IntStream.range(0, MainstayPool.SIZE)
                .mapToObj(i -> ServiceChanges.web("idle-" + i, local))
                .toArray(WebService[]::new));
    pool.awaitHeld(MainstayPool.SIZE);
    return new Idle(atRest(MainstayPool.NAME));
  }

  /** Measures the pod of this pool on each node. */
  List<Idle.Pod> atRest(String poolName) {
    Waiting.sleep(SETTLE);
    return Parallel.map(mainstay.cluster().nodes(), node -> atRest(poolName, node));
  }

  private Idle.Pod atRest(String poolName, LabNode node) {
    List<Usage> before = poolContainers(poolName, node);
    Waiting.sleep(AT_REST);
    List<Usage> after = poolContainers(poolName, node);
    return new Idle.Pod(
        node.name(),
        IntStream.range(0, after.size())
            .mapToDouble(i -> after.get(i).cpuPercentSince(before.get(i)))
            .sum(),
        Math.round(after.stream().mapToLong(Usage::workingSetBytes).sum() / MIB));
  }

  private List<Usage> poolContainers(String poolName, LabNode node) {
    return Stream.of("keepalived", "agent")
        .map(
            name ->
                new NodeUsage(mainstay.cluster(), node)
                    .container("mainstay-pool-" + poolName + "/" + name))
        .toList();
  }

  /** Measures the leader's memory without and with thousands of Services that it does not serve. */
  Growth otherServices() {
    return leaderAround(this::createOtherServices);
  }

  private void createOtherServices() {
    Parallel.each(
        IntStream.range(0, AT_ONCE).boxed().toList(),
        first -> {
          for (int i = first; i < OTHER_SERVICES; i += AT_ONCE) {
            api.resource(headless(i)).create();
          }
        });
  }

  /** Measures the leader's memory before and after a change. */
  Growth leaderAround(Runnable change) {
    LabNode leader = mainstay.replicas().leader();
    String started = operator(leader).started();
    long before = highestMiB(leader);
    change.run();
    long after = highestMiB(leader);
    if (!mainstay.replicas().leader().equals(leader)
        || !operator(leader).started().equals(started)) {
      throw new LabException("the operator on " + leader.name() + " started anew or lost the lead");
    }
    return new Growth(before, after);
  }

  private long highestMiB(LabNode node) {
    long bytes = 0;
    for (int look = 0; look < LOOKS; look++) {
      Waiting.sleep(BETWEEN_LOOKS);
      bytes = Math.max(bytes, operator(node).workingSetBytes());
    }
    return Math.round(bytes / MIB);
  }

  private Usage operator(LabNode node) {
    return new NodeUsage(mainstay.cluster(), node).container("mainstay-operator/operator");
  }

  /** Without an address and a selector, kube-proxy and the controllers have no work with it. */
  private static Service headless(int i) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName("other-" + i)
        .endMetadata()
        .withNewSpec()
        .withClusterIP("None")
        .addNewPort()
        .withPort(80)
        .endPort()
        .endSpec()
        .build();
  }
}
