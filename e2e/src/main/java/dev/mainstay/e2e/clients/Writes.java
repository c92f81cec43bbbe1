package dev.mainstay.e2e.clients;

import static java.util.Comparator.comparing;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes that have ended, in the order in which they were sent. Pure. */
public record Writes(List<Write> all) {
  /** {@code failure} is empty if the API server accepted the write in time. */
  public record Write(String connection, Instant sent, Instant ended, String failure) {
    boolean failed() {
      return !failure.isEmpty();
    }
  }

  public Writes {
    all = all.stream().sorted(comparing(Write::sent)).toList();
  }

  /** Returns those that were sent at {@code from} or later, and before {@code to}. */
  public Writes between(Instant from, Instant to) {
    return new Writes(
        all.stream().filter(w -> !w.sent().isBefore(from) && w.sent().isBefore(to)).toList());
  }

  public int count() {
    return all.size();
  }

  public List<Write> failed() {
    return all.stream().filter(Write::failed).toList();
  }

  /** Returns the time between sending the first failed write and sending the last one. */
  public Duration failingFor() {
    List<Write> failed = failed();
    return failed.isEmpty()
        ? Duration.ZERO
        : Duration.between(failed.getFirst().sent(), failed.getLast().sent());
  }

  /**
   * Returns the longest time from sending a write until it or a later one of its connection
   * succeeded. If none did, the time ends with the connection's last write.
   */
  public Duration longestHang() {
    Map<String, Instant> nextSuccess = new HashMap<>();
    Duration longest = Duration.ZERO;
    for (Write write : all.reversed()) {
      Instant end =
          nextSuccess.merge(
              write.connection(),
              write.ended(),
              (later, own) -> write.failed() || later.isBefore(own) ? later : own);
      Duration hang = Duration.between(write.sent(), end);
      longest = hang.compareTo(longest) > 0 ? hang : longest;
    }
    return longest;
  }

  /** Such as "0 of 300". */
  public String failures() {
    return failed().size() + " of " + count();
  }
}
