package dev.mainstay.operator.runtime;

import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.runtime.api.Informers;
import dev.mainstay.operator.runtime.api.Targets;
import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.runtime.election.LeaderElection;
import dev.mainstay.operator.runtime.election.LeaderWatch;
import dev.mainstay.operator.runtime.election.LeaseTimes;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Everything that depends on one API server: informers, leader election and reconcilers. A session
 * ends when its server dies. Then the process opens the next one, while probes and pages go on.
 */
final class Session implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Session.class);
  private static final long PAUSE_MILLIS = 1000;

  private final KubernetesClient client;
  private final Targets targets;
  private final Runnable onTargets;
  private final Informers informers;

  /** The informers send their first events before the constructor of Informers returns. */
  private volatile boolean listed;

  private final LeaderElection election;

  Session(
      KubernetesClient client,
      Settings settings,
      LeaseTimes leaseTimes,
      Executor threads,
      Targets targets,
      Runnable onTargets,
      LeaderWatch leaders,
      BiFunction<KubernetesClient, Nodes, AutoCloseable> reconcilers) {
    this.client = client;
    this.targets = targets;
    this.onTargets = onTargets;
    this.informers = new Informers(client, settings.namespace(), this::changed);
    listed = true;
    changed();
    this.election =
        new LeaderElection(
            client,
            settings,
            leaseTimes,
            threads,
            leaders::saw,
            () -> reconcilers.apply(client, informers.nodes()));
    LOG.atInfo().addKeyValue("name", client.getMasterUrl()).log("API session opened");
  }

  Informers informers() {
    return informers;
  }

  boolean leading() {
    return election.leading();
  }

  /** Returns when the server or the lease is lost, or {@code ending} says so. */
  void watch(BooleanSupplier ending) throws InterruptedException {
    while (!ending.getAsBoolean() && !election.lost()) {
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  @Override
  public void close() {
    election.close();
    informers.close();
    LOG.atInfo().addKeyValue("name", client.getMasterUrl()).log("API session closed");
  }

  private void changed() {
    if (listed) {
      targets.update(informers);
      onTargets.run();
    }
  }
}
