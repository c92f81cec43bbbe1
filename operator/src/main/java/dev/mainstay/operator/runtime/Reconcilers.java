package dev.mainstay.operator.runtime;

import dev.mainstay.operator.endpoint.ControlPlaneEndpointReconciler;
import dev.mainstay.operator.endpoint.ControlPlaneEndpointReconciler.EndpointDependencies;
import dev.mainstay.operator.endpoint.observe.Beat;
import dev.mainstay.operator.etcd.EtcdTopologyReconciler;
import dev.mainstay.operator.kube.LoopGuard;
import dev.mainstay.operator.token.TokenSecret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the reconcilers while this replica leads. */
final class Reconcilers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Reconcilers.class);
  private static final int ROUNDS_PER_TOKEN_LOOK = 60;

  /** The first resource is often created after the operator, and the CRDs may be replaced later. */
  private static final int ROUNDS_PER_DEFINITION_LOOK = 3600;

  private final CountDownLatch started = new CountDownLatch(1);
  private final Operator operator;
  private final Thread peers;

  /**
   * Returns when every cache is filled. If the thread is interrupted before that, everything is
   * stopped and an IllegalStateException is thrown.
   *
   * @param definitions checked once
   * @param metrics gets durations and errors
   * @param askPeers asks the other replicas at these addresses, and blocks until all have answered
   */
  Reconcilers(
      KubernetesClient client,
      EndpointDependencies endpoint,
      EtcdTopologyReconciler etcd,
      TokenSecret token,
      Definitions definitions,
      Metrics metrics,
      String ownAddress,
      Consumer<java.util.Set<String>> askPeers) {
    operator =
        new Operator(
            o ->
                o.withKubernetesClient(client)
                    .withCloseClientOnStop(false)
                    .withMetrics(metrics)
                    .withUseSSAToPatchPrimaryResource(true)
                    .withExecutorService(Executors.newThreadPerTaskExecutor(this::reconcileThread))
                    .withWorkflowExecutorService(Executors.newVirtualThreadPerTaskExecutor())
                    // Shorter than the rest of the lease at the time when renewing is given up.
                    .withReconciliationTerminationTimeout(Duration.ofMillis(1500))
                    .withCacheSyncTimeout(Duration.ofSeconds(10))
                    // The default handler would end the process, and with it the probes and pages.
                    .withInformerStoppedHandler(
                        (informer, error) ->
                            LOG.atWarn()
                                .addKeyValue("error", error == null ? "" : error.getMessage())
                                .log("informer stopped")));
    var endpoints = new ControlPlaneEndpointReconciler(endpoint);
    operator.register(endpoints);
    operator.register(etcd);
    // The Secret must exist before the pods that mount it. Otherwise the kubelet tries again only
    // after a minute.
    token.keep();
    start();
    peers =
        Thread.ofPlatform()
            .daemon()
            .name("peers")
            .start(
                () -> {
                  var tokenGuard = new LoopGuard("status token");
                  var peerGuard = new LoopGuard("other replicas");
                  var definitionGuard = new LoopGuard("definitions");
                  try {
                    for (int round = 1; !Thread.interrupted(); round++) {
                      if (round % ROUNDS_PER_DEFINITION_LOOK == 1) {
                        definitionGuard.run(definitions::check);
                      }
                      if (round % ROUNDS_PER_TOKEN_LOOK == 0) {
                        tokenGuard.run(token::keep);
                      }
                      peerGuard.run(() -> askPeers.accept(endpoints.peerAddresses(ownAddress)));
                      Thread.sleep(Beat.LEADER.after(endpoint.clock().instant()));
                    }
                  } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                  }
                });
  }

  private void start() {
    operator.start();
    if (Thread.interrupted()) {
      operator.stop();
      throw new IllegalStateException("told to end while starting");
    }
    started.countDown();
  }

  /**
   * Delays all reconciles until everything has started. JOSDK starts the reconciler of a kind when
   * its caches are filled, but also when waiting for them was interrupted. A reconciler that then
   * sees no ConfigMaps would give the nodes new numbers.
   */
  private Thread reconcileThread(Runnable reconcile) {
    return Thread.ofVirtual()
        .unstarted(
            () -> {
              try {
                started.await();
                reconcile.run();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
  }

  @Override
  public void close() {
    peers.interrupt();
    operator.stop();
  }
}
