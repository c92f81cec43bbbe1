package dev.mainstay.operator.pool.report;

import dev.mainstay.operator.pool.assign.Assignments;
import dev.mainstay.operator.pool.assign.Grant;
import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.PoolReason;
import dev.mainstay.operator.status.Timestamps;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status that a Service should have.
 *
 * @param ingress its addresses; empty leaves those that another load balancer has written
 * @param conditions all of them, also those of other controllers
 * @param news Mainstay's conditions that deserve an Event
 */
public record ServiceUpdate(
    Optional<List<IpAddress>> ingress, List<Condition> conditions, List<ConditionResult> news) {
  private static final List<String> OURS =
      Stream.of(
              ConditionType.ADDRESS_ASSIGNED,
              ConditionType.ADDRESS_HELD,
              ConditionType.PORTS_RESERVED)
          .map(ConditionType::text)
          .toList();

  /** {@code holdings}: by address in use. */
  public static ServiceUpdate of(
      Service service,
      Request request,
      Assignments assignments,
      Map<IpAddress, HolderStatus> holdings,
      Instant now) {
    List<Grant> grants = assignments.of(request);
    List<IpAddress> addresses = grants.stream().map(Grant::address).toList();
    Map<ConditionType, ConditionResult> lines = new EnumMap<>(ConditionType.class);
    lines.put(
        ConditionType.ADDRESS_ASSIGNED,
        assigned(request, grants, assignments.refusals().get(request.uid())));
    addresses.stream()
        .flatMap(address -> Stream.ofNullable(holdings.get(address)))
        .max(
            Comparator.<HolderStatus, Boolean>comparing(
                    h -> h.line().status() != ConditionStatus.TRUE)
                .thenComparing(h -> !h.isWhole()))
        .ifPresent(worst -> lines.put(ConditionType.ADDRESS_HELD, worst.line()));
    String reserved =
        grants.stream()
            .flatMap(g -> g.capacity().reserved().stream())
            .map(String::valueOf)
            .distinct()
            .collect(Collectors.joining(","));
    if (!reserved.isEmpty()) {
      lines.put(
          ConditionType.PORTS_RESERVED,
          new ConditionResult(ConditionStatus.TRUE, PoolReason.PORT_RESERVED, reserved));
    }
    List<Condition> conditions = new ArrayList<>(withoutOurs(service));
    List<ConditionResult> news = new ArrayList<>();
    lines.forEach(
        (type, line) -> {
          Optional<Condition> old =
              Request.conditions(service).filter(c -> type.text().equals(c.getType())).findFirst();
          conditions.add(condition(service, type, line, old, now));
          boolean known = old.filter(c -> line.reason().text().equals(c.getReason())).isPresent();
          boolean given =
              line.reason() == PoolReason.ASSIGNED && !(known && addresses.equals(request.shown()));
          if (given || (!known && line.status() == ConditionStatus.FALSE)) {
            news.add(line);
          }
        });
    return new ServiceUpdate(
        Optional.of(addresses).filter(all -> !all.isEmpty() || request.ours()), conditions, news);
  }

  /** For a Service that is not served any more. */
  public static ServiceUpdate released(Service service) {
    return new ServiceUpdate(
        Optional.<List<IpAddress>>of(List.of()).filter(_ -> Request.hasOurAddress(service)),
        withoutOurs(service),
        List.of());
  }

  public boolean changesAddresses(Service service) {
    return ingress.filter(addresses -> !addresses.equals(Request.shown(service))).isPresent();
  }

  public boolean changes(Service service) {
    return changesAddresses(service)
        || !Set.copyOf(conditions).equals(Request.conditions(service).collect(Collectors.toSet()));
  }

  private static List<Condition> withoutOurs(Service service) {
    return Request.conditions(service).filter(c -> !OURS.contains(c.getType())).toList();
  }

  private static ConditionResult assigned(
      Request request, List<Grant> grants, @Nullable Problem refusal) {
    String has =
        grants.stream()
            .map(
                grant -> "%s from %s".formatted(grant.address(), grant.capacity().pool().subject()))
            .collect(Collectors.joining(" and "));
    if (refusal == null) {
      return new ConditionResult(
          ConditionStatus.TRUE,
          PoolReason.ASSIGNED,
          "%s has %s.".formatted(request.subject(), has));
    }
    String meanwhile = has.isEmpty() ? "" : " Meanwhile the Service has %s.".formatted(has);
    return new ConditionResult(
        ConditionStatus.FALSE,
        refusal.reason(),
        request.subject() + ": " + refusal.message() + meanwhile);
  }

  private static Condition condition(
      Service service,
      ConditionType type,
      ConditionResult line,
      Optional<Condition> old,
      Instant now) {
    return new ConditionBuilder()
        .withType(type.text())
        .withStatus(line.status().text())
        .withReason(line.reason().text())
        .withMessage(line.message())
        .withObservedGeneration(service.getMetadata().getGeneration())
        .withLastTransitionTime(
            old.filter(c -> line.status().text().equals(c.getStatus()))
                .map(Condition::getLastTransitionTime)
                .orElse(Timestamps.format(now)))
        .build();
  }
}
