package dev.mainstay.operator.agent.runtime;

import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.runtime.Ipv6Restart;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The threads of an agent besides the one of its rounds. */
public final class Workers {
  private static final long RETRY_MILLIS = 1000;

  private static final long STUCK_LOOK_MILLIS = 10_000;

  /** With many addresses that are checked for other holders, a round may take a minute. */
  private static final int STUCK_LOOKS = 12;

  private final Time clock;
  private final Consumer<String> log;

  /** Number of rounds that have begun. */
  private final AtomicLong rounds = new AtomicLong();

  /** What a thread does. */
  public interface Work {
    void run() throws IOException;
  }

  public Workers(Time clock, Consumer<String> log) {
    this.clock = clock;
    this.log = log;
  }

  /** Starts a thread that begins again after a second if its work ends. */
  public void start(String name, Work work) {
    Thread.ofPlatform()
        .daemon()
        .name(name)
        .start(
            () -> {
              var problems = new ProblemLog(log);
              while (true) {
                try {
                  work.run();
                } catch (IOException | RuntimeException | OutOfMemoryError e) {
                  // The last one also means that the node has no room for another process now.
                  problems.report(name + ": " + e);
                }
                clock.sleep(RETRY_MILLIS);
              }
            });
  }

  /** Skips the shutdown hooks, because keepalived goes on and keeps its addresses. */
  public static void restartForIpv6() {
    Ipv6Restart.watch(
        reason -> {
          System.err.println(new AgentClock().now() + " " + reason);
          Runtime.getRuntime().halt(0);
        });
  }

  public void roundBegins() {
    rounds.incrementAndGet();
  }

  public void watchRounds() {
    start("rounds", this::endIfStuck);
  }

  /**
   * Ends the process if a command hangs, so that its container restarts it. Counts looks and not
   * time, because the whole process may have been frozen.
   */
  private void endIfStuck() {
    long seen = -1;
    for (int same = 0; same < STUCK_LOOKS; ) {
      clock.sleep(STUCK_LOOK_MILLIS);
      same = rounds.get() == seen ? same + 1 : 0;
      seen = rounds.get();
    }
    log.accept("reconciliation has been stuck for two minutes: restarting the agent");
    Runtime.getRuntime().halt(1);
  }
}
