package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.bench.result.ServiceResult.Times;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebPods;
import dev.mainstay.e2e.services.WebService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Measures how long a Service fails when the worker with its address loses its power. */
record PowerLoss(KubeadmCluster cluster, List<LabNode> workers) {
  private static final Duration LOCAL_LIMIT = Duration.ofSeconds(60);

  /** Kubernetes needs about a minute to give a node up. */
  private static final Duration CLUSTER_LIMIT = Duration.ofMinutes(3);

  /** Longer than the probe's timeout. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  /** For a node that has just started. MetalLB may move the address back to it. */
  private static final Duration SETTLE = Duration.ofSeconds(3);

  private static final Duration FROZEN_BEFORE = Duration.ofSeconds(2);

  /** With the policy Local, where the pod that answers is on the holder. */
  Times local(Balancer balancer, boolean withApi, int runs) {
    var services = new Services(cluster);
    services.apply(balancer.served(WebService.named("local").tcp(80).local()));
    int nodePort = services.get("local").at("/spec/ports/0/nodePort").asInt();
    var client = new ServiceProbe(balancer.address(), 80);
    List<Long> millis = new ArrayList<>();
    awaitBothWorkers(balancer, client, nodePort);
    while (millis.size() < runs) {
      Waiting.sleep(SETTLE);
      LabNode holder;
      try (OutageProbe probe = client.outages().start()) {
        holder = cluster.node(client.awaitAnswer());
        LongSupplier run =
            () -> kill(holder, probe, LOCAL_LIMIT, OutageReport::longestOutageMillis);
        millis.add(withApi ? run.getAsLong() : withoutApi(run));
      }
      revive(holder);
      awaitBothWorkers(balancer, client, nodePort);
    }
    return new Times(millis, LOCAL_LIMIT.toMillis());
  }

  /** With the policy Cluster, where the dead node's pod keeps its share of the connections. */
  Times cluster(Pools pools, int runs) {
    return withPolicyCluster(pools, runs, new WebPods(cluster), new Services(cluster)::serve);
  }

  /** With the policy Cluster, PreferSameNode, and a pod on every node of the pool. */
  Times sameNode(Pools pools, int runs) {
    var pods = new WebPods(cluster, "default", "same-node");
    var services = new Services(cluster);
    try {
      pods.startOn(cluster.nodes());
      return withPolicyCluster(
          pools,
          runs,
          pods,
          service -> {
            String address = services.serve(service.selecting(pods.app()).preferSameNode());
            int nodePort = services.get(service.name()).at("/spec/ports/0/nodePort").asInt();
            cluster
                .nodes()
                .forEach(node -> awaitPodOf(node, new ServiceProbe(node.address(), nodePort)));
            return address;
          });
    } finally {
      pods.delete();
    }
  }

  private Times withPolicyCluster(
      Pools pools, int runs, WebPods pods, Function<WebService, String> serve) {
    List<Long> millis = new ArrayList<>();
    // Each address prefers another node, so one of the next few is on a worker.
    for (int i = 0; millis.size() < runs; i++) {
      if (i == MainstayPool.SIZE) {
        throw new LabException("too few addresses of the pool were on a worker");
      }
      String address = serve.apply(WebService.named("cluster-" + i).tcp(80));
      LabNode holder = pools.awaitHolderWithBackup(MainstayPool.NAME, address);
      if (workers.contains(holder)) {
        var client = new ServiceProbe(address, 80);
        awaitPodOf(holder, client);
        try (OutageProbe probe = client.outages().start()) {
          millis.add(kill(holder, probe, CLUSTER_LIMIT, OutageReport::disturbedMillis));
        }
        revive(holder);
        pods.awaitReady(holder);
      }
    }
    return new Times(millis, CLUSTER_LIMIT.toMillis());
  }

  private static void awaitPodOf(LabNode node, ServiceProbe client) {
    Waiting.until(
        "the pod on " + node.name() + " answers",
        CLUSTER_LIMIT,
        Duration.ofMillis(50),
        () -> client.get().equals(node.name()));
  }

  private void awaitBothWorkers(Balancer balancer, ServiceProbe client, int nodePort) {
    // The status of a pod may be from before the fault. An answer on its node port is not.
    workers.forEach(worker -> new ServiceProbe(worker.address(), nodePort).awaitAnswer());
    balancer.awaitStandby(workers, client);
  }

  private long withoutApi(LongSupplier run) {
    signalApiServers("STOP");
    try {
      Waiting.sleep(FROZEN_BEFORE);
      return run.getAsLong();
    } finally {
      signalApiServers("CONT");
    }
  }

  /** Stops the probe at the end. Returns the limit if requests still fail then. */
  private long kill(
      LabNode holder, OutageProbe probe, Duration limit, ToLongFunction<OutageReport> time) {
    var _ = cluster.faults().killNode(holder);
    boolean over = probe.awaitQuiet(QUIET, limit.plus(QUIET));
    OutageReport report = probe.stop();
    System.out.println("  " + holder.name() + " lost its power: " + report.summary());
    if (report.failed() == 0) {
      throw new LabException("no request failed, so " + holder.name() + " was not the holder");
    }
    return over ? Math.min(time.applyAsLong(report), limit.toMillis()) : limit.toMillis();
  }

  private void revive(LabNode node) {
    cluster.faults().startNode(node);
    cluster.awaitReady(node);
  }

  private void signalApiServers(String signal) {
    for (LabNode node : cluster.controlPlaneNodes()) {
      var _ = cluster.faults().killProcess(node, "^kube-apiserver", signal);
    }
  }
}
