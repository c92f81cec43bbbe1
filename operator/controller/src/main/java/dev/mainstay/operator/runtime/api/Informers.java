package dev.mainstay.operator.runtime.api;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.OnChange;
import dev.mainstay.operator.token.StatusToken;
import dev.mainstay.operator.token.TokenSecret;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The objects that every replica watches, whether or not it leads. They say what to probe. The
 * informers live as long as one API session.
 */
public final class Informers implements AutoCloseable {
  /**
   * Time limit for the first lists. It is long because thousands of Nodes take hundreds of
   * requests, one after the other, and the API server is slow after an outage. A single request
   * without an answer fails much earlier.
   */
  private static final Duration LISTED = Duration.ofMinutes(5);

  private static final long NO_RESYNC = 0;

  private final SharedIndexInformer<ControlPlaneEndpoint> endpoints;
  private final SharedIndexInformer<EtcdTopology> topologies;
  private final Nodes nodes;
  private final SharedIndexInformer<Secret> token;

  /**
   * Returns when all objects are listed. The kinds are listed at the same time, because that
   * shortens the start of a replica.
   *
   * @param namespace the namespace of the status token
   * @param onChange called after each later change
   * @throws java.util.concurrent.CompletionException if a list failed or took too long
   */
  public Informers(KubernetesClient client, String namespace, Runnable onChange) {
    endpoints = client.resources(ControlPlaneEndpoint.class).runnableInformer(NO_RESYNC);
    topologies = client.resources(EtcdTopology.class).runnableInformer(NO_RESYNC);
    nodes = new Nodes(client);
    // Watches by name, because the operator may read only this Secret.
    token =
        client
            .secrets()
            .inNamespace(namespace)
            .withName(TokenSecret.NAME)
            .runnableInformer(NO_RESYNC);
    nodes.onChange(versions -> onChange.run());
    try {
      CompletableFuture.allOf(
              started(endpoints, onChange),
              started(topologies, onChange),
              started(token, onChange),
              nodes.start())
          .orTimeout(LISTED.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  public List<ControlPlaneEndpoint> endpoints() {
    return endpoints.getStore().list();
  }

  public List<EtcdTopology> topologies() {
    return topologies.getStore().list();
  }

  public Nodes nodes() {
    return nodes;
  }

  /** Empty until the leader has created the token. */
  Optional<StatusToken> token() {
    return token.getStore().list().stream().findFirst().flatMap(TokenSecret::read);
  }

  @Override
  public void close() {
    token.close();
    endpoints.close();
    topologies.close();
    nodes.close();
  }

  private static <T extends HasMetadata> CompletableFuture<Void> started(
      SharedIndexInformer<T> informer, Runnable onChange) {
    informer.addEventHandler(OnChange.calling(onChange));
    return informer.start().toCompletableFuture();
  }
}
