package dev.mainstay.operator.web;

import dev.mainstay.operator.etcd.recovery.RecoveryStep;
import dev.mainstay.operator.web.StatusView.Mark;
import java.util.List;
import java.util.stream.Stream;

/**
 * One thing that is not well.
 *
 * @param text one sentence
 * @param steps what to do about it, the safest first
 * @param further steps that most readers do not need
 */
public record Finding(
    Mark mark, String text, List<RecoveryStep> steps, List<RecoveryStep> further) {
  Finding(Mark mark, String text, List<RecoveryStep> steps) {
    this(mark, text, steps, List.of());
  }

  /** The steps after one that is enough by itself are an alternative to it. */
  static Finding withPlan(Mark mark, String text, List<RecoveryStep> plan) {
    int before = (int) plan.stream().takeWhile(step -> !step.isEnough()).count();
    int end = Math.min(before + 1, plan.size());
    return new Finding(mark, text, plan.subList(0, end), plan.subList(end, plan.size()));
  }

  /** The same, for an effect whose cause has a step already. */
  Finding asEffect() {
    return new Finding(
        mark, text, List.of(), Stream.concat(steps.stream(), further.stream()).toList());
  }

  static Finding of(Mark mark, String text, String... advice) {
    return new Finding(
        mark, text, Stream.of(advice).map(one -> new RecoveryStep(one, "")).toList());
  }
}
