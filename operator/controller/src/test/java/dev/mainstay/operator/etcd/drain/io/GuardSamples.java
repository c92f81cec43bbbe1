package dev.mainstay.operator.etcd.drain.io;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.api.v1alpha1.GuardStatus.Waiting;
import java.util.List;

/** States of the drain guard. */
public final class GuardSamples {
  public static final GuardStatus AT_REST =
      new GuardStatus(
          "Guarding",
          "No drain waits.",
          List.of("cp-1", "cp-2"),
          List.of(),
          null,
          List.of(),
          List.of(),
          List.of());

  /** cp-1 was let go, and cp-2 waits for it. */
  public static final GuardStatus WAITING =
      new GuardStatus(
          "Guarding",
          "A drain waits.",
          List.of("cp-2"),
          List.of("cp-1"),
          new Permit("cp-1", "uid", "boot", "1970-01-01T00:01:00Z", Permit.RELEASED),
          List.of(new Waiting("cp-2", "1970-01-01T00:02:00Z", "PermitTaken", "Uncordon cp-1.")),
          List.of(),
          List.of());

  private GuardSamples() {}
}
