package dev.mainstay.operator.endpoint;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.cluster.Allocations;
import dev.mainstay.operator.endpoint.cluster.Applier;
import dev.mainstay.operator.endpoint.cluster.ClusterFacts;
import dev.mainstay.operator.endpoint.cluster.Departures;
import dev.mainstay.operator.endpoint.cluster.EndpointFactsReader;
import dev.mainstay.operator.endpoint.cluster.EndpointFactsReader.ClusterSources;
import dev.mainstay.operator.endpoint.cluster.EndpointFactsReader.Probes;
import dev.mainstay.operator.endpoint.cluster.FormerKubeVip;
import dev.mainstay.operator.endpoint.cluster.Leases;
import dev.mainstay.operator.endpoint.cluster.NamedServers;
import dev.mainstay.operator.endpoint.cluster.PodRefusals;
import dev.mainstay.operator.endpoint.cluster.Remover;
import dev.mainstay.operator.endpoint.cluster.ServiceKeeper;
import dev.mainstay.operator.endpoint.cluster.ServiceStore;
import dev.mainstay.operator.endpoint.cluster.Sources;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.endpoint.observe.DrainExchange;
import dev.mainstay.operator.endpoint.report.Reporter;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.PodDryRuns;
import dev.mainstay.operator.kube.UnknownAnnotations;
import dev.mainstay.operator.kube.UnreadableReporter;
import dev.mainstay.operator.status.EndpointReason;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.util.List;
import java.util.function.Function;

/**
 * The collaborators of {@link ControlPlaneEndpointReconciler}, and how they are put together.
 *
 * @param watched makes those that need the caches, which exist only when the controller starts
 * @param newState for the uid of a resource
 */
public record EndpointParts(
    Function<EventSourceContext<ControlPlaneEndpoint>, Watched> watched,
    Function<String, EndpointState> newState,
    EndpointGates gates,
    StepRunner steps,
    Remover remover,
    DataPlane dataPlane,
    Reporter reporter,
    UnreadableReporter unreadable,
    UnknownAnnotations annotations,
    Allocations allocations,
    BackgroundLookups lookups,
    DrainExchange drains) {

  record Watched(
      List<EventSource<?, ControlPlaneEndpoint>> sources,
      EndpointFactsReader reader,
      ServiceKeeper service) {}

  public static EndpointParts of(EndpointDependencies with) {
    var dataPlane =
        new DataPlane(
            with.namespace(),
            with.images(),
            with.pullSecrets(),
            with.seLinuxType(),
            with.ca(),
            with.pagePort());
    var reporter = new Reporter(with.events(), with.clock(), dataPlane::provider);
    var allocations = new Allocations(with.json(), with.namespace());
    var annotations =
        new UnknownAnnotations(
            with.events(), Labels.SWITCHOVER, Labels.GIVE_UP, Labels.ADOPT, Labels.KEEP);
    var dryRuns =
        new PodDryRuns(
            with.client(), with.nanos(), EndpointReason.ROLLING, EndpointReason.POD_REFUSED);
    var applier =
        new Applier(
            with.client(), with.namespace(), with.json(), with.clock(), dataPlane::provider);
    var remover = new Remover(with.client(), with.namespace(), with.events(), applier);
    return new EndpointParts(
        context -> watched(with, allocations, context),
        uid -> EndpointState.empty(uid, with.json(), with.nanos()),
        new EndpointGates(with.images(), dataPlane, with.secretRefusal()),
        new StepRunner(
            dataPlane, applier, allocations, dryRuns, with.observer()::ask, with.events()),
        remover,
        dataPlane,
        reporter,
        new UnreadableReporter(with.client(), with.events(), with.clock()),
        annotations,
        allocations,
        with.lookups(),
        with.observer().drains());
  }

  private static Watched watched(
      EndpointDependencies with,
      Allocations allocations,
      EventSourceContext<ControlPlaneEndpoint> context) {
    var sources =
        new Sources(context, with.namespace(), with.nodes(), with.observer(), with.pace());
    var reader =
        new EndpointFactsReader(
            new Departures(with.nodes()),
            new PodRefusals(with.client(), with.namespace(), with.clock()),
            sources,
            new ClusterSources(
                new ClusterFacts(with.client(), with.nanos()),
                new FormerKubeVip(with.client(), with.clock()),
                new NamedServers(with.client(), with.nanos()),
                new Leases(with.client(), with.namespace(), with.clock()),
                with.layout()),
            new Probes(with.observer(), with.peers(), with.lookups()),
            allocations,
            with.clock());
    var service =
        new ServiceKeeper(
            new ServiceStore(with.client(), with.namespace()),
            sources,
            with.apiPort(),
            with.nanos());
    return new Watched(sources.list(), reader, service);
  }
}
