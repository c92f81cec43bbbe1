package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.node.AgentContext;
import dev.mainstay.operator.agent.node.Keepalived.Task;
import java.util.stream.Stream;

/**
 * Notices that keepalived cannot follow its track files, from the notes of mainstay-inotify.c.
 * keepalived asks the kernel again only when it reloads, so this class makes it reload.
 */
public final class InotifyShortage {
  private static final long FIRST_PAUSE_MILLIS = 1000;

  /** Each reload logs several lines for each address. */
  private static final long LONGEST_PAUSE_MILLIS = 30_000;

  private final AgentContext host;
  private String problem = "";
  private long pause;
  private long tried;

  public InotifyShortage(AgentContext host) {
    this.host = host;
  }

  /** Cause and remedy; empty text if keepalived follows its files. */
  public String problem() {
    return problem;
  }

  /** {@code tracks}: whether keepalived works, and its configuration has track files. */
  public void next(Task keepalived, boolean tracks) {
    boolean known = !problem.isEmpty();
    problem = tracks && keepalived.runs() ? read() : "";
    long now = host.time().millis();
    if (!known || problem.isEmpty()) {
      pause = FIRST_PAUSE_MILLIS;
      tried = now;
    } else if (now - tried >= pause) {
      pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
      tried = now;
      host.node().signal(keepalived.pid(), "HUP");
      host.log("reloading keepalived to retry inotify");
    }
  }

  private String read() {
    String text =
        "keepalived cannot watch its track files, because it gets no inotify %1$s: raise the"
            + " sysctl fs.inotify.max_user_%1$s on the node";
    return Stream.of("instances", "watches")
        .filter(kind -> host.files().folder().resolve("no-inotify-" + kind).toFile().exists())
        .findFirst()
        .map(text::formatted)
        .orElse("");
  }
}
