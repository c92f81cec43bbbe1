package dev.mainstay.operator.etcd.repair.nospace;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The way out of a full database. Only the status page has it, because a full etcd cannot store a
 * status.
 *
 * @param summary whether etcd still refuses writes, and what Mainstay does about it
 * @param steps what a person has to do, in this order
 */
public record SpacePlan(String summary, List<Step> steps) {
  public SpacePlan {
    steps = List.copyOf(steps);
  }

  /** Adds a text to the summary. It may be empty. */
  public SpacePlan withNote(String text) {
    return new SpacePlan((summary + " " + text).strip(), steps);
  }

  /** {@code command} is one line for a POSIX shell; null if the text is all. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Step(String text, @Nullable String command) {}
}
