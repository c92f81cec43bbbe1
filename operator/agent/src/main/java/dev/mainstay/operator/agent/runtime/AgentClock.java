package dev.mainstay.operator.agent.runtime;

import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.report.PollPhase;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The clocks of this node. */
public final class AgentClock implements Time {
  private static final DateTimeFormatter MILLIS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private final long start = System.nanoTime();

  @Override
  public long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
  }

  @Override
  public String now() {
    return MILLIS.format(Instant.now());
  }

  /** Milliseconds until the moment of each second at which the agents work. */
  public long untilNextRound() {
    return PollPhase.AGENT.after(Instant.now()).toMillis();
  }

  @Override
  public void sleep(long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
  }
}
