package dev.mainstay.operator.protocol.backup;

/**
 * The backups on a node that were taken before one of its key files changed.
 *
 * @param from time of the oldest of them, as in {@link ProvenBackup#time}
 * @param to time of the newest
 */
public record KeyChange(Key key, int backups, String from, String to) {
  /** What the data of a backup depends on. */
  public enum Key {
    ENCRYPTION,
    CA,
    SERVICE_ACCOUNT
  }
}
