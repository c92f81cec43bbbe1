package dev.mainstay.operator.etcd.report;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.MemberStatus;
import dev.mainstay.api.v1alpha1.MemberStatus.Health;
import dev.mainstay.api.v1alpha1.QuorumStatus;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Latency.Kind;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.TopologyView.Leader;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EtcdReason;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The report as metrics. Unknown values are NaN. A stale report counts as unknown: if the prober
 * hangs, a gauge must not stay at 1.
 */
public final class EtcdMetrics {
  private final Supplier<EtcdReport> report;
  private final MultiGauge members;
  private final MultiGauge certificates;
  private final Map<Kind, MultiGauge> latencies = new EnumMap<>(Kind.class);
  private final Map<Failure, Counter> failures = new EnumMap<>(Failure.class);
  private final Counter leaderChanges;
  private List<Tags> memberTags = List.of();
  private @Nullable Leader lastLeader;
  private volatile Performance performance = Performance.NONE;

  private EtcdMetrics(MeterRegistry registry, Supplier<EtcdReport> report) {
    this.report = report;
    latency(registry, Kind.WAL_FSYNC, "wal.fsync", "WAL fsync latency");
    latency(registry, Kind.BACKEND_COMMIT, "backend.commit", "Backend commit latency");
    latency(
        registry, Kind.PEER_ROUND_TRIP, "peer.round.trip", "Round-trip time to the slowest peer");
    this.members =
        MultiGauge.builder("mainstay.etcd.member.participating")
            .description("1 if the member participates in the quorum, or replicates as a learner")
            .register(registry);
    this.certificates =
        MultiGauge.builder("mainstay.etcd.certificate.expiry.timestamp")
            .description("Earliest expiry in the certificate chain that the member presented")
            .baseUnit("seconds")
            .register(registry);
    this.leaderChanges =
        Counter.builder("mainstay.etcd.leader.changes")
            .description("Changes of the raft leader that this replica saw")
            .register(registry);
  }

  /**
   * Registers all metrics. Call it once for each registry.
   *
   * @return wants to be told of every round
   */
  public static Consumer<EtcdObservation> register(
      MeterRegistry registry, Supplier<EtcdReport> report) {
    var metrics = new EtcdMetrics(registry, report);
    for (State state : State.values()) {
      Gauge.builder("mainstay.etcd.state", () -> metrics.inState(state))
          .description("1 for the current state, 0 for the others")
          .tag("state", state.name())
          .register(registry);
    }
    metrics.tolerance(registry, "now", QuorumStatus::faultToleranceNow);
    metrics.tolerance(registry, "upper", QuorumStatus::faultToleranceUpper);
    metrics.tolerance(registry, "nominal", QuorumStatus::faultToleranceNominal);
    metrics.flag(
        registry,
        "quorum.available",
        "a recent probe confirms the quorum",
        ConditionType.QUORUM_AVAILABLE);
    metrics.flag(
        registry,
        "disruption.allowed",
        "any one node may be taken down",
        ConditionType.DISRUPTION_ALLOWED);
    Gauge.builder("mainstay.etcd.corrupt", metrics::corrupt)
        .description("1 while the alarm CORRUPT is active, which also blocks status updates")
        .register(registry);
    Gauge.builder("mainstay.etcd.orphans", metrics::orphans)
        .description("Members that have no node and are unreachable")
        .register(registry);
    Gauge.builder("mainstay.etcd.observation.age", metrics::ageSeconds)
        .description("Time since the last etcd probe began")
        .baseUnit("seconds")
        .register(registry);
    Gauge.builder("mainstay.etcd.quorum.proven.timestamp", metrics::provenSeconds)
        .description("When a linearizable read last succeeded")
        .baseUnit("seconds")
        .register(registry);
    for (Failure failure : Failure.values()) {
      metrics.failures.put(
          failure,
          Counter.builder("mainstay.etcd.probe.errors")
              .description("Probes of a member that failed")
              .tag("reason", failure.label())
              .register(registry));
    }
    return metrics::round;
  }

  private void latency(MeterRegistry registry, Kind kind, String name, String what) {
    latencies.put(
        kind,
        MultiGauge.builder("mainstay.etcd.member." + name + ".p99")
            .description(what + ": the 99th percentile of the last measurement of a member")
            .baseUnit("seconds")
            .register(registry));
  }

  private void tolerance(
      MeterRegistry registry, String kind, Function<QuorumStatus, @Nullable Integer> number) {
    Gauge.builder("mainstay.etcd.fault.tolerance", () -> tolerance(number))
        .description("Further voters that may fail: now (lower bound), upper, nominal")
        .tag("kind", kind)
        .register(registry);
  }

  private double tolerance(Function<QuorumStatus, @Nullable Integer> number) {
    QuorumStatus quorum = status().quorum();
    Integer value = quorum == null ? null : number.apply(quorum);
    return value == null ? Double.NaN : value;
  }

  /** 1 if the condition is True, 0 if False, NaN if Unknown. */
  private void flag(MeterRegistry registry, String name, String what, ConditionType condition) {
    Gauge.builder("mainstay.etcd." + name, () -> condition(condition))
        .description("1 if " + what + ", 0 if not; NaN while unknown")
        .register(registry);
  }

  private double condition(ConditionType type) {
    return known(type).map(c -> c.status().equals("True") ? 1.0 : 0.0).orElse(Double.NaN);
  }

  private double corrupt() {
    return known(ConditionType.ALARMS_CLEAR)
        .map(c -> c.reason().equals(EtcdReason.CORRUPT.text()) ? 1.0 : 0.0)
        .orElse(Double.NaN);
  }

  /** The condition as this replica sees it; empty if it is Unknown. */
  private Optional<Condition> known(ConditionType type) {
    return Stream.ofNullable(status().conditions())
        .flatMap(List::stream)
        .filter(c -> c.type().equals(type.text()) && !c.status().equals("Unknown"))
        .findFirst();
  }

  private double orphans() {
    EtcdTopologyStatus now = status();
    return now.members() == null
        ? Double.NaN
        : now.orphanMembers() == null ? 0 : now.orphanMembers().size();
  }

  private double ageSeconds() {
    Double age = report.get().ageSeconds();
    return age == null ? Double.NaN : age;
  }

  private double inState(State state) {
    return status().state() == state ? 1 : 0;
  }

  private double provenSeconds() {
    QuorumStatus quorum = status().quorum();
    String time = quorum == null ? null : quorum.lastProvenTime();
    return seconds(time);
  }

  private static double seconds(@Nullable String time) {
    return time == null ? Double.NaN : Instant.parse(time).getEpochSecond();
  }

  private void round(EtcdObservation seen) {
    performance = seen.view().latest().performance();
    seen.answers().forEach(a -> count(a.failure()));
    Leader leader = seen.view().leader();
    if (leader != null && lastLeader != null && !leader.rulesOnFrom(lastLeader)) {
      leaderChanges.increment();
    }
    lastLeader = leader == null ? lastLeader : leader;
    List<Tags> tags = seen.view().findings().stream().map(EtcdMetrics::tags).toList();
    if (!tags.equals(memberTags)) {
      memberTags = tags;
      members.register(rows(seen, EtcdMetrics::value), true);
      certificates.register(rows(seen, member -> seconds(member.certNotAfter())), true);
      latencies.forEach((kind, gauge) -> gauge.register(latencyRows(seen, kind), true));
    }
  }

  private void count(@Nullable Failure failure) {
    Counter counter = failure == null ? null : failures.get(failure);
    if (counter != null) {
      counter.increment();
    }
  }

  private List<Row<?>> rows(EtcdObservation seen, ToDoubleFunction<MemberStatus> value) {
    return seen.view().findings().stream()
        .<Row<?>>map(f -> Row.of(tags(f), () -> member(Member.hex(f.member().id()), value)))
        .toList();
  }

  private List<Row<?>> latencyRows(EtcdObservation seen, Kind kind) {
    return seen.view().findings().stream()
        .<Row<?>>map(f -> Row.of(tags(f), () -> latency(f.member().id(), kind)))
        .toList();
  }

  private double latency(long member, Kind kind) {
    return report.get().stale() ? Double.NaN : performance.p99(member, kind).orElse(Double.NaN);
  }

  private double member(String id, ToDoubleFunction<MemberStatus> value) {
    return Stream.ofNullable(status().members())
        .flatMap(List::stream)
        .filter(m -> m.id().equals(id))
        .mapToDouble(value)
        .findFirst()
        .orElse(Double.NaN);
  }

  private static double value(MemberStatus member) {
    return member.health() == Health.Participating || member.health() == Health.Replicating ? 1 : 0;
  }

  /** Tags of one member. A member without a name is tagged with its id. */
  private static Tags tags(MemberResult finding) {
    Member member = finding.member();
    String name = member.name().isEmpty() ? Member.hex(member.id()) : member.name();
    return Tags.of("member", name, "node", finding.node() == null ? "" : finding.node());
  }

  private EtcdTopologyStatus status() {
    return report.get().status();
  }
}
