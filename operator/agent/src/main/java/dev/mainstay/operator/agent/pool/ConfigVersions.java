package dev.mainstay.operator.agent.pool;

import java.util.ArrayList;
import java.util.List;

/**
 * Whether this node's configuration is the newest. A stopped kubelet delivers none, so the operator
 * names the stored one whenever it asks for the report. Safe for concurrent use.
 */
final class ConfigVersions {
  /** A working kubelet needs a few seconds at most. */
  private static final int LATE_MILLIS = 20_000;

  /** The operator asks each second. */
  private static final int VALID_MILLIS = 10_000;

  private static final int KEPT = 64;

  /** Oldest first. A text may arrive before the operator names it. */
  private final List<String> hashes = new ArrayList<>();

  private String own = "";
  private String stored = "";
  private long storedAt;
  private long progressAt;

  synchronized void stored(String hash, long millis) {
    if (!hash.equals(stored)) {
      hashes.remove(hash);
      add(hashes.size(), hash);
    }
    stored = hash;
    storedAt = millis;
  }

  /** Call it in each round. */
  synchronized void running(String hash, long millis) {
    if (!hash.equals(own) || !isBehind(millis)) {
      progressAt = millis;
    }
    if (!hash.equals(own) && !hashes.contains(hash)) {
      // The first text may be an old one, which the volume of a restarted agent still has.
      add(own.isEmpty() ? 0 : hashes.size(), hash);
    }
    own = hash;
  }

  private void add(int index, String hash) {
    hashes.add(index, hash);
    if (hashes.size() > KEPT) {
      hashes.removeFirst();
    }
  }

  synchronized boolean isNewer(String hash) {
    return hashes.indexOf(hash) > hashes.indexOf(own);
  }

  synchronized boolean isBehind(long millis) {
    return millis - storedAt < VALID_MILLIS && isNewer(stored);
  }

  /** A node that follows a series of changes with some delay is behind, but not stuck. */
  synchronized boolean isStuck(long millis) {
    return millis - progressAt >= LATE_MILLIS;
  }
}
