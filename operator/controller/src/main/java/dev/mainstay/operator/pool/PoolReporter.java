package dev.mainstay.operator.pool;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.operator.kube.ApiError;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.pool.assign.Assignments;
import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.cluster.LoadBalancerServices;
import dev.mainstay.operator.pool.cluster.PoolResources;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.report.HolderStatus;
import dev.mainstay.operator.pool.report.PoolState;
import dev.mainstay.operator.pool.report.PoolStatusFactory;
import dev.mainstay.operator.pool.report.ServiceUpdate;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.PoolReason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the status and Events of pools and Services. A result of false asks for another round. */
record PoolReporter(
    PoolDependencies on,
    EventRecorder events,
    PoolResources resources,
    LoadBalancerServices services) {
  private static final Logger LOG = LoggerFactory.getLogger(PoolReporter.class);

  void tellReplacement(Pool pool, String text) {
    resource(pool).ifPresent(r -> events.normal(r, PoolReason.NODE_REPLACED, text));
  }

  /** A Service learns of an address only when the ledger has it. */
  boolean tellServices(
      Map<Request, Service> served,
      Assignments assignments,
      List<PoolState> states,
      Set<String> failed) {
    Map<IpAddress, HolderStatus> holdings = new HashMap<>();
    states.forEach(state -> state.holdings().forEach(h -> holdings.put(h.address(), h)));
    var writes = new StatusWrites();
    for (var entry : served.entrySet()) {
      Request request = entry.getKey();
      Service service = entry.getValue();
      if (assignments.of(request).stream()
          .map(grant -> grant.capacity().pool())
          .anyMatch(pool -> failed.contains(pool.name()) || pool.unreadable().isPresent())) {
        continue;
      }
      var update = ServiceUpdate.of(service, request, assignments, holdings, on.clock().instant());
      writes.add(service, update);
    }
    return writes.send(this::tellService, on.nanos());
  }

  private boolean tellService(Service service, ServiceUpdate update) {
    boolean written = services.write(service, update);
    if (written) {
      update.news().forEach(line -> record(service, line));
    }
    return written;
  }

  boolean tellPools(
      List<Pool> pools,
      List<PoolState> states,
      Map<String, KubernetesClientException> failures,
      Map<Request, Service> served) {
    boolean done = true;
    for (Pool pool : pools) {
      KubernetesClientException failure = failures.get(pool.name());
      // A conflict means that another leader has written, and the next round reads that.
      if (failure != null && !ServerSideApply.isConflict(failure)) {
        String error = ApiError.message(failure);
        LOG.atWarn()
            .addKeyValue("name", pool.name())
            .addKeyValue("error", error)
            .log("pool not reconciled");
        resource(pool)
            .ifPresent(
                r ->
                    resources.write(
                        r, PoolStatusFactory.failed(pool, error, generation(r), on.clock())));
      }
    }
    for (PoolState state : states) {
      done &=
          resource(state.pool()).map(resource -> tellPool(resource, state, served)).orElse(true);
    }
    return done;
  }

  private boolean tellPool(AddressPool resource, PoolState state, Map<Request, Service> served) {
    boolean inUse = !state.users().isEmpty();
    if (inUse || !state.pool().deleted()) {
      String namespace = on.settings().operands().namespace();
      AddressPoolStatus status =
          PoolStatusFactory.of(state, generation(resource), namespace, on.clock());
      if (!resources.write(resource, status)) {
        return false;
      }
      PoolStatusFactory.newlyStalled(state.pool(), status)
          .ifPresent(p -> events.warning(resource, p.reason(), p.message()));
      PoolStatusFactory.newPartialFailures(state.pool(), status)
          .forEach(text -> events.warning(resource, PoolReason.PARTIAL_FAILURE, text));
      state.moves().forEach((address, text) -> moved(state, address, text, served));
    }
    return resource(state.pool()).map(newest -> resources.protect(newest, inUse)).orElse(true);
  }

  private void moved(
      PoolState state, IpAddress address, String text, Map<Request, Service> served) {
    on.metrics().failovers(state.pool()).increment();
    state.users().getOrDefault(address, List.of()).stream()
        .flatMap(request -> Stream.ofNullable(served.get(request)))
        .forEach(service -> events.normal(service, PoolReason.FAILOVER, text));
  }

  /** Empty if the resource is gone, or is no longer the one that this round has planned for. */
  private Optional<AddressPool> resource(Pool pool) {
    return resources.list().stream()
        .filter(r -> !Unreadable.is(r))
        .filter(
            r -> r.getMetadata().getName().equals(pool.name()) && r.getSpec().equals(pool.spec()))
        .findFirst();
  }

  private static long generation(AddressPool resource) {
    return Objects.requireNonNullElse(resource.getMetadata().getGeneration(), 0L);
  }

  private void record(HasMetadata object, ConditionResult line) {
    if (line.status() == ConditionStatus.TRUE) {
      events.normal(object, line.reason(), line.message());
    } else {
      events.warning(object, line.reason(), line.message());
    }
  }
}
