package dev.mainstay.operator.etcd;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Transition;
import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.etcd.quorum.RestoreRecord;
import dev.mainstay.operator.etcd.report.Conditions;
import dev.mainstay.operator.etcd.report.History;
import dev.mainstay.operator.etcd.report.Protection;
import dev.mainstay.operator.etcd.step.FeaturePlan;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Warnings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The status that one reconcile writes, and the steps that follow it. */
record Plan(EtcdTopologyStatus status, List<FeaturePlan<?>> steps) {
  /** {@code others}: warnings whose Events are recorded elsewhere. */
  static Plan of(EtcdTopologyStatus status, List<FeaturePlan<?>> steps, List<Warning> others) {
    return new Plan(
        status.withWarnings(Warnings.listed(Stream.concat(warnings(steps), others.stream()))),
        steps);
  }

  private static Stream<Warning> warnings(List<FeaturePlan<?>> steps) {
    return steps.stream().flatMap(step -> step.warnings().stream());
  }

  /** Whether more has changed than the readings that change in every round. */
  boolean changes(@Nullable EtcdTopologyStatus before) {
    return before == null || !status.withoutReadings().equals(before.withoutReadings());
  }

  boolean mustWrite() {
    return steps.stream().anyMatch(FeaturePlan::mustWrite);
  }

  Optional<Duration> again() {
    return steps.stream().flatMap(step -> Stream.ofNullable(step.again())).min(Duration::compareTo);
  }

  /** Also after a failed step the Events are sent, because the next reconcile sees no change. */
  void act(EtcdTopology topology, EventRecorder events) {
    try {
      steps.forEach(step -> step.act().run());
    } finally {
      if (changes(topology.getStatus()) && !topology.getSpec().paused()) {
        announce(topology, events);
      }
    }
  }

  private void announce(EtcdTopology topology, EventRecorder events) {
    RestoreStatus restore = status.restore();
    EtcdTopologyStatus before = topology.getStatus();
    if (restore != null && !RestoreRecord.same(restore, before == null ? null : before.restore())) {
      events.normal(topology, EtcdReason.RESTORED, RestoreRecord.describe(restore));
    }
    for (Transition t : History.added(History.of(before), History.of(status))) {
      String message = "etcd is %s, was %s: %s".formatted(t.to(), t.from(), t.reason());
      events.record(t.to().compareTo(t.from()) < 0, topology, Conditions.reason(t.to()), message);
    }
    Protection.turnedOff(topology, status)
        .forEach(text -> events.warning(topology, EtcdReason.PROTECTION_TURNED_OFF, text));
    for (EtcdReason reason : List.of(EtcdReason.BACKUPS_FAILING, EtcdReason.GUARD_FAILING)) {
      condition(status, reason)
          .filter(_ -> before == null || condition(before, reason).isEmpty())
          .ifPresent(ready -> events.warning(topology, reason, ready.message()));
    }
    warnings(steps)
        .filter(one -> !Warnings.has(before, one))
        .forEach(
            one ->
                events.warning(topology, EtcdReason.of(one.reason()).orElseThrow(), one.message()));
  }

  private static Optional<Condition> condition(EtcdTopologyStatus status, EtcdReason reason) {
    return Stream.ofNullable(status.conditions())
        .flatMap(List::stream)
        .filter(condition -> condition.reason().equals(reason.text()))
        .findFirst();
  }
}
