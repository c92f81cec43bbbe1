package dev.mainstay.operator.etcd.drain;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.api.v1alpha1.GuardStatus.Waiting;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The drain guard on the status page: its state, the permit, and each drain that waits. */
public final class GuardLines {
  private GuardLines() {}

  /** There are no lines without the guard. */
  public static List<String> of(@Nullable GuardStatus status) {
    if (status == null) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of(status.message()));
    Permit permit = status.permit();
    if (permit != null) {
      lines.add(
          "%s got the permit at %s (%s).".formatted(permit.node(), permit.since(), permit.step()));
    }
    for (Waiting drain : status.waiting()) {
      String why = status.message().contains(drain.message()) ? "." : ": " + drain.message();
      lines.add("%s has waited since %s%s".formatted(drain.node(), drain.since(), why));
    }
    return List.copyOf(lines);
  }
}
