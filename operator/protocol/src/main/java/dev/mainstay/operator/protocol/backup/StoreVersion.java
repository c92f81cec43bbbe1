package dev.mainstay.operator.protocol.backup;

import java.util.List;
import java.util.Optional;

/**
 * What a node has to know of the off-site Secret to notice that a restore has rolled it back.
 *
 * @param time when the Secret was last written, as the API server prints times
 * @param revision its resourceVersion
 * @param targets a digest of each recipient, and one of the place in the store
 */
public record StoreVersion(String time, long revision, List<String> targets) {
  /** Empty if the line is damaged. */
  public static Optional<StoreVersion> parse(String line) {
    var words = List.of(line.strip().split(" ", -1));
    return words.size() > 2 && words.get(1).matches("[0-9]{1,18}")
        ? Optional.of(
            new StoreVersion(
                words.getFirst(), Long.parseLong(words.get(1)), words.subList(2, words.size())))
        : Optional.empty();
  }

  public String line() {
    return time + " " + revision + " " + String.join(" ", targets);
  }

  /** Both must agree: an edit can remove the time of a write, and a new cluster counts from 1. */
  public boolean supersedes(StoreVersion other) {
    return revision > other.revision && time.compareTo(other.time) >= 0;
  }

  public boolean hasTargetDroppedBy(StoreVersion newer) {
    return !newer.targets.containsAll(targets);
  }
}
