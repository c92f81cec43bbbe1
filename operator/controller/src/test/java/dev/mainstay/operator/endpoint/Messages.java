package dev.mainstay.operator.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import dev.mainstay.operator.status.Reason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;

/** Each method asserts what was decided, and returns the message for the user. */
public final class Messages {
  private Messages() {}

  public static String ofWait(RolloutStep step) {
    return as(RolloutStep.Wait.class, step).message();
  }

  public static String ofStop(RolloutStep step) {
    return as(RolloutStep.Stop.class, step).message();
  }

  public static String ofStop(RolloutStep step, Reason reason) {
    assertThat(as(RolloutStep.Stop.class, step).reason()).isEqualTo(reason);
    return ofStop(step);
  }

  public static String ofReject(Verdict verdict, Reason reason) {
    Verdict.Reject reject = as(Verdict.Reject.class, verdict);
    assertThat(reject.reason()).isEqualTo(reason);
    return reject.message();
  }

  public static String ofHold(Verdict verdict, Reason reason) {
    Verdict.Hold hold = as(Verdict.Hold.class, verdict);
    assertThat(hold.reason()).isEqualTo(reason);
    return hold.message();
  }

  private static <T> T as(Class<T> kind, Object decision) {
    return assertThat(decision).asInstanceOf(type(kind)).actual();
  }
}
