package dev.mainstay.operator.agent.node;

/**
 * keepalived's two processes.
 *
 * @param answered whether it has written the data that the agent asked for
 * @param room whether it can write at all; on a full file system an answer is empty
 */
public record Keepalived(Task parent, Task vrrp, boolean answered, boolean room) {
  /**
   * A process.
   *
   * @param pid from its pid file; 0 without one
   * @param state letter of {@code /proc/<pid>/stat}; a blank if there is no such process
   */
  public record Task(long pid, char state) {
    public static final Task NONE = new Task(0, ' ');

    public boolean runs() {
      return state != ' ' && state != 'Z';
    }

    public boolean isStopped() {
      return state == 'T' || state == 't';
    }
  }
}
