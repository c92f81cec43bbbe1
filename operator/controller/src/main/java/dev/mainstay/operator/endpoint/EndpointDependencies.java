package dev.mainstay.operator.endpoint;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.endpoint.gate.DataPlaneImages;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.PeerTransitions;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.status.Layout;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the endpoints' reconciler is made of.
 *
 * @param images that the operands may run
 * @param pullSecrets names of the Secrets with which the images are pulled
 * @param nodes cache of the cluster's nodes, already filled
 * @param ca hash of the certificate authorities of the API servers, now
 * @param layout whose certificates for etcd are on this node, now
 * @param secretRefusal why the Secret that new agents need cannot be written, now
 * @param namespace of the operands
 * @param apiPort on which the operator's replicas look for API servers
 * @param pagePort of the replicas' pages
 * @param nanos monotonic nanoseconds. All durations use it, because the system clock may be set
 *     back
 */
public record EndpointDependencies(
    KubernetesClient client,
    Nodes nodes,
    String namespace,
    int apiPort,
    int pagePort,
    DataPlaneImages images,
    List<String> pullSecrets,
    String seLinuxType,
    Supplier<String> ca,
    Supplier<Layout> layout,
    Supplier<Optional<String>> secretRefusal,
    EndpointObserver observer,
    PeerTransitions peers,
    BackgroundLookups lookups,
    EventRecorder events,
    ObjectMapper json,
    Clock clock,
    LongSupplier nanos,
    Pace pace) {}
