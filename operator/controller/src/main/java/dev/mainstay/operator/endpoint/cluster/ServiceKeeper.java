package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.gate.EditPolicy;
import dev.mainstay.operator.endpoint.service.Destination;
import dev.mainstay.operator.endpoint.service.KeptPort;
import dev.mainstay.operator.endpoint.service.ServiceObjects;
import dev.mainstay.operator.endpoint.service.ServiceOutcome;
import dev.mainstay.operator.endpoint.service.ServiceRules;
import dev.mainstay.operator.endpoint.service.ServiceTexts;
import dev.mainstay.operator.endpoint.service.ServiceWish;
import dev.mainstay.operator.endpoint.service.ServiceWrite;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.status.Verdict;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Carries out {@code spec.kubernetesService}. There is one Service for all endpoints, so they take
 * turns. An endpoint that does not use the field causes no request.
 */
public final class ServiceKeeper {
  /** Time for kube-proxy to learn of a change. It writes its rules at most once a second. */
  private static final Duration SPREAD = Duration.ofSeconds(5);

  private final ServiceStore store;
  private final Sources sources;
  private final int operatorPort;
  private final LongSupplier nanos;

  /** By endpoint, when the Service last led to a virtual IP that the endpoint gives up. */
  private final Map<String, Long> ledToLeaving = new HashMap<>();

  private Optional<Long> labelledSince = Optional.empty();
  private Optional<Long> markedAt = Optional.empty();

  /** {@code operatorPort}: on which the operator's replicas look for API servers. */
  public ServiceKeeper(ServiceStore store, Sources sources, int operatorPort, LongSupplier nanos) {
    this.store = store;
    this.sources = sources;
    this.operatorPort = operatorPort;
    this.nanos = nanos;
  }

  /**
   * Writes what is due. Throws KubernetesClientException if the slices cannot be read and a virtual
   * IP may be about to go.
   *
   * @param removing whether the data plane is being removed
   */
  public ServiceOutcome reconcile(EndpointFacts facts, boolean removing) {
    Optional<Condition> before = condition(facts);
    boolean used =
        facts.spec().servesKubernetesService()
            || facts.configMaps().containsKey(KeptPort.CONFIG_MAP);
    if (!used && has(before, EndpointReason.NOT_REQUESTED)) {
      return ServiceOutcome.OFF;
    }
    if (used && !removing && isAhead(facts)) {
      return new ServiceOutcome(
          ConditionResult.unknown(
              "Service default/kubernetes is left as it is until the data plane has the addresses"
                  + " and the port of the spec."),
          false);
    }
    String oldest = sources.oldestWithService().orElse(facts.name());

    try {
      return reconcile(
          family -> ServiceWish.of(facts, family, removing, oldest, operatorPort),
          facts.spec().paused(),
          before);
    } catch (KubernetesClientException e) {
      // A failover must be reported also while etcd elects a leader and requests fail.
      boolean nothingToDo =
          has(before, EndpointReason.SERVICE_LEADS_TO_VIRTUAL_IP)
              || has(before, EndpointReason.NO_OPERATOR_LEADS)
              || has(before, EndpointReason.NOT_OBSERVED);
      if (nothingToDo
          && !removing
          && before.orElseThrow().observedGeneration() == facts.generation()) {
        return new ServiceOutcome(notRead(e), false);
      }
      throw e;
    }
  }

  /** Whether the spec would send pods to an address or a port that is not served. */
  private static boolean isAhead(EndpointFacts facts) {
    return !(EditPolicy.mayApply(facts) instanceof Verdict.Allow)
        || facts.planes().own().ports().stream().anyMatch(port -> port != facts.spec().port());
  }

  private synchronized ServiceOutcome reconcile(
      Function<Family, ServiceWish> wishes, boolean paused, Optional<Condition> before) {
    ServiceObjects is = store.read(sources.keptPort());
    ServiceWish wish = wishes.apply(is.main().family());
    long now = nanos.getAsLong();
    labelledSince =
        is.main().owner() == null ? Optional.empty() : Optional.of(labelledSince.orElse(now));
    boolean involved = is.name(wish.name()) || (wish.wanted() && wish.refusal().isEmpty());
    ConditionResult line =
        involved
            ? write(wish, is, paused, has(before, EndpointReason.API_SERVER_WRITES_SERVICE))
            : wish.refusal().filter(_ -> wish.wanted()).orElse(ServiceTexts.NOT_REQUESTED);
    if (is.leadToLeaving(wish)) {
      ledToLeaving.put(wish.name(), nanos.getAsLong());
    }
    ledToLeaving.values().removeIf(time -> since(time).compareTo(SPREAD) >= 0);
    return new ServiceOutcome(line, ledToLeaving.containsKey(wish.name()));
  }

  /** A failure is only reported, so that the data plane is still looked after. */
  private ConditionResult write(
      ServiceWish wish, ServiceObjects is, boolean paused, boolean overwritten) {
    var history =
        new ServiceRules.History(
            labelledSince.map(this::since).orElse(Duration.ZERO),
            markedAt.map(this::since),
            overwritten);
    Destination endpoints;
    try {
      // To forget the port needs no special rights, so they may have been taken away already.
      endpoints = wish.wanted() || is.main().owner() != null ? store.endpoints() : Destination.NONE;
    } catch (KubernetesClientException e) {
      return isForbidden(e) ? ServiceTexts.forbidden(wish.name()) : notRead(e);
    }
    try {
      ServiceRules.Decision decision = ServiceRules.next(wish, is, endpoints, history);
      if (paused && !decision.writes().isEmpty()) {
        return ServiceTexts.paused();
      }
      for (ServiceWrite write : decision.writes()) {
        store.write(wish.name(), write);
        if (write instanceof ServiceWrite.Mark || write instanceof ServiceWrite.Lead) {
          markedAt = Optional.of(nanos.getAsLong());
        }
      }
      return decision.line();
    } catch (KubernetesClientException e) {
      return isForbidden(e)
          ? ServiceTexts.forbidden(wish.name())
          : ServiceTexts.failed(wish.name(), RootCause.of(e));
    }
  }

  private static boolean isForbidden(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
  }

  private static ConditionResult notRead(KubernetesClientException e) {
    return ConditionResult.unknown(
        "The addresses of Service default/kubernetes could not be read: " + RootCause.of(e));
  }

  private Duration since(long time) {
    return Duration.ofNanos(nanos.getAsLong() - time);
  }

  private static Optional<Condition> condition(EndpointFacts facts) {
    return Optional.ofNullable(facts.status()).map(ControlPlaneEndpointStatus::conditions).stream()
        .flatMap(List::stream)
        .filter(c -> c.type().equals(ConditionType.SERVICE_USES_ENDPOINT.text()))
        .findFirst();
  }

  private static boolean has(Optional<Condition> condition, EndpointReason reason) {
    return condition.filter(c -> c.reason().equals(reason.text())).isPresent();
  }
}
