package dev.mainstay.operator.kube;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.operator.status.EndpointReason;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Watches all Nodes of the cluster while the client is open. */
public final class Nodes implements AutoCloseable {
  /**
   * Nodes in one page of a list. The whole text of a page is in the heap, up to 50 KiB for each
   * Node. A page of this size fits into the young generation. With pages of 100 Nodes the heap grew
   * to 77 MiB and did not shrink again.
   */
  private static final long PAGE = 20;

  private static final long NO_RESYNC = 0;

  private final KubernetesClient client;
  private final SharedIndexInformer<NodeResource> informer;
  private final List<Consumer<List<Node>>> listeners = new CopyOnWriteArrayList<>();
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  public Nodes(KubernetesClient client) {
    this.client = client;
    // The client parses the events of a watch as the class that is registered for the kind.
    client.getKubernetesSerialization().registerKubernetesResource(NodeResource.class);
    informer = client.resources(NodeResource.class).withLimit(PAGE).runnableInformer(NO_RESYNC);
    informer.addEventHandler(new Events());
  }

  /** Completes when all Nodes are listed. */
  public CompletableFuture<Void> start() {
    return informer.start().toCompletableFuture();
  }

  public List<Node> all() {
    return informer.getStore().list().stream().map(NodeResource::node).toList();
  }

  public boolean has(String name) {
    return informer.getStore().getByKey(name) != null;
  }

  /** Records an Event for each Node that has gone past a limit since the last call. */
  public void warnOfOversized(EventRecorder events) {
    List<NodeResource> oversized =
        informer.getStore().list().stream().filter(NodeResource::oversized).toList();
    warned.retainAll(oversized.stream().map(resource -> resource.node().name()).toList());
    for (NodeResource resource : oversized) {
      String name = resource.node().name();
      if (warned.add(name)) {
        events.warning(
            resource,
            EndpointReason.NODE_TOO_LARGE,
            "Node %s: Mainstay reads %d of metadata.labels, and %d of status.addresses with up to %d characters each. It ignores the rest, so remove what the node does not need."
                .formatted(
                    name,
                    NodeResource.MAX_LABELS,
                    NodeResource.MAX_ADDRESSES,
                    NodeResource.MAX_ADDRESS_LENGTH));
      }
    }
  }

  /** Reads one Node from the API server instead of the cache; empty if it does not exist. */
  public Optional<Node> ask(String name) {
    return Optional.ofNullable(client.resources(NodeResource.class).withName(name).get())
        .map(NodeResource::node);
  }

  /** Like {@link #ask}, with the ids of the object and of the boot. */
  public Optional<NodeState> state(String name) {
    String text = client.raw("/api/v1/nodes/" + name);
    if (text == null) {
      return Optional.empty();
    }
    JsonNode json = client.getKubernetesSerialization().unmarshal(text, JsonNode.class);
    Node node = client.getKubernetesSerialization().convertValue(json, NodeResource.class).node();
    return Optional.of(
        new NodeState(
            json.at("/metadata/uid").asText(),
            json.at("/status/nodeInfo/bootID").asText(),
            node.cordoned(),
            node.ready()));
  }

  /**
   * Calls the listener with the old and the new version of a changed Node, or with the one version
   * that exists if the Node was added or deleted. Fields that {@link Node} does not have, like the
   * time of the last heartbeat, do not count as a change.
   */
  public void onChange(Consumer<List<Node>> listener) {
    listeners.add(listener);
  }

  @Override
  public void close() {
    informer.close();
  }

  private void changed(List<Node> versions) {
    listeners.forEach(listener -> listener.accept(versions));
  }

  /** The informer calls these methods from one thread at a time. */
  private final class Events implements ResourceEventHandler<NodeResource> {
    private boolean listed;

    @Override
    public void onList(String resourceVersion, boolean remainedEmpty) {
      listed = true;
    }

    @Override
    public void onAdd(NodeResource added) {
      if (listed) { // callers that wait for the first list read it with all()
        changed(List.of(added.node()));
      }
    }

    @Override
    public void onUpdate(NodeResource before, NodeResource after) {
      if (!before.node().equals(after.node())) {
        changed(List.of(before.node(), after.node()));
      }
    }

    @Override
    public void onDelete(NodeResource gone, boolean unknown) {
      changed(List.of(gone.node()));
    }
  }
}
