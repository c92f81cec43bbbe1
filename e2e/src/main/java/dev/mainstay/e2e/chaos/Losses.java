package dev.mainstay.e2e.chaos;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that no write and no living member is lost. Pure. */
final class Losses {
  private Losses() {}

  /** A write that was not acknowledged may be stored or not. */
  static Findings writes(Set<String> acknowledged, String node, Set<String> stored) {
    if (acknowledged.isEmpty()) {
      return new Findings(List.of("no write was acknowledged"));
    }
    List<String> lost =
        acknowledged.stream().filter(entry -> !stored.contains(entry)).sorted().toList();
    String text =
        "%s lacks %d of %d acknowledged writes, such as %s"
            .formatted(node, lost.size(), acknowledged.size(), lost.stream().limit(10).toList());
    return new Findings(lost.isEmpty() ? List.of() : List.of(text));
  }

  /** Both maps have the members' names by id. */
  static Findings members(Map<String, String> living, Map<String, String> listed) {
    return new Findings(
        living.keySet().stream()
            .filter(id -> !listed.containsKey(id))
            .map(id -> "the living member %s (%s) was removed".formatted(living.get(id), id))
            .toList());
  }
}
