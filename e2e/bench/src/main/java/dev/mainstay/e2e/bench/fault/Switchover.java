package dev.mainstay.e2e.bench.fault;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;

/** Moves the address to another node with the annotation, as an administrator does. */
public record Switchover(Mainstay mainstay) implements Fault {
  @Override
  public void strike(LabNode holder) {
    LabNode target = mainstay.cluster().others(holder).getFirst();
    mainstay.requestSwitchover(target);
    awaitReported(target);
  }

  /** The switchover is in place when the old holder has lost the address. */
  @Override
  public void strike(LabNode holder, Runnable inPlace) {
    LabNode target = mainstay.cluster().others(holder).getFirst();
    mainstay.requestSwitchover(target);
    String script =
        "while [ -n \"$(ip -o address show dev eth0 to %s)\" ]; do sleep 0.03; done"
            .formatted(mainstay.virtualIp());
    mainstay
        .cluster()
        .exec(holder, "sh", "-c", script)
        .orThrow("waiting until " + holder.name() + " has lost the address");
    inPlace.run();
    awaitReported(target);
  }

  private void awaitReported(LabNode target) {
    Waiting.until(
        "the address is on " + target.name(),
        Duration.ofMinutes(1),
        // Each request takes CPU time on the machine that also measures, so there are few.
        Duration.ofSeconds(2),
        () -> target.name().equals(mainstay.endpoint().getStatus().holder()));
  }

  @Override
  public Duration untilReported() {
    return Duration.ofSeconds(30);
  }

  @Override
  public void repair(LabNode holder) {
    mainstay.withdrawSwitchover();
  }
}
