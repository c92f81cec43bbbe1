package dev.mainstay.operator.runtime.reconcile;

import dev.mainstay.operator.endpoint.ControlPlaneEndpointReconciler;
import dev.mainstay.operator.endpoint.EndpointDependencies;
import dev.mainstay.operator.endpoint.EndpointParts;
import dev.mainstay.operator.etcd.EtcdTopologyReconciler;
import dev.mainstay.operator.etcd.drain.io.DrainGuard;
import dev.mainstay.operator.kube.PeriodicTask;
import dev.mainstay.operator.kube.StaleStatusReporter;
import dev.mainstay.operator.pool.PoolLoop;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.token.TokenSecret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the reconcilers while this replica leads. */
public final class Reconcilers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Reconcilers.class);
  private static final Duration ROUND = Duration.ofSeconds(10);

  /** The first resource is often created after the operator, and the CRDs may be replaced later. */
  private static final Duration CRD_CHECKS = Duration.ofHours(1);

  /** Both together are shorter than the rest of the lease at the time when renewing is given up. */
  private static final Duration TO_FINISH = Duration.ofMillis(1200);

  private static final Duration TO_END_WHEN_INTERRUPTED = Duration.ofMillis(300);

  private final ReconcileThreads threads = new ReconcileThreads();
  private final Operator operator;
  private final List<PeriodicTask> upkeep;
  private final Optional<PoolLoop> pools;

  /**
   * Returns when every cache is filled. If the thread is interrupted before that, everything is
   * stopped and an IllegalStateException is thrown.
   *
   * @param crds checked now and every hour
   * @param startPools gives nothing while address pools are turned off
   * @param metrics gets durations and errors
   */
  public Reconcilers(
      KubernetesClient client,
      EndpointDependencies endpoint,
      EtcdTopologyReconciler etcd,
      DrainGuard drains,
      TokenSecret token,
      CrdCheck crds,
      Supplier<Optional<PoolLoop>> startPools,
      Metrics metrics) {
    operator =
        new Operator(
            o ->
                o.withKubernetesClient(client)
                    .withCloseClientOnStop(false)
                    .withMetrics(metrics)
                    .withUseSSAToPatchPrimaryResource(true)
                    .withExecutorService(threads.executor())
                    .withWorkflowExecutorService(Executors.newVirtualThreadPerTaskExecutor())
                    .withReconciliationTerminationTimeout(TO_END_WHEN_INTERRUPTED)
                    .withCacheSyncTimeout(Duration.ofSeconds(10))
                    // The default handler would end the process, and with it the probes and pages.
                    .withInformerStoppedHandler(
                        (informer, error) -> {
                          if (error != null) {
                            LOG.atWarn()
                                .addKeyValue("error", RootCause.of(error))
                                .log("informer stopped");
                          }
                        }));
    operator.register(new ControlPlaneEndpointReconciler(EndpointParts.of(endpoint)));
    operator.register(etcd);
    // The Secret must exist before the pods that mount it. Otherwise the kubelet tries again only
    // after a minute. The first reconcile must also know whether it was refused.
    token.keep();
    start();
    pools = startPools.get();
    Duration round = endpoint.pace().of(ROUND);
    var disabled =
        new DisabledPools(new StaleStatusReporter(client, endpoint.events(), endpoint.clock()));
    upkeep =
        List.of(
            new PeriodicTask("definitions", Duration.ZERO, () -> CRD_CHECKS, crds::check),
            new PeriodicTask("other replicas", round, endpoint.peers()::refresh),
            new PeriodicTask(
                "nodes", round, () -> endpoint.nodes().warnOfOversized(endpoint.events())),
            new PeriodicTask(
                "disabled pools",
                round.multipliedBy(3),
                pools.isEmpty() ? disabled::report : () -> {}),
            new PeriodicTask("drain guard", round, drains::cleanUp),
            new PeriodicTask("status token", token.pause(), token::pause, token::keep));
  }

  private void start() {
    operator.start();
    if (Thread.interrupted()) {
      operator.stop();
      throw new IllegalStateException("interrupted during startup");
    }
    threads.open();
  }

  @Override
  public void close() {
    upkeep.forEach(PeriodicTask::close);
    pools.ifPresent(PoolLoop::close);
    threads.close(TO_FINISH);
    operator.stop();
  }
}
