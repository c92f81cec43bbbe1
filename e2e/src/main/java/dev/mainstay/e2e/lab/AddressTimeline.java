package dev.mainstay.e2e.lab;

import static java.util.stream.Collectors.toUnmodifiableSet;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which nodes had one address in their kernel, and when. Immutable and pure.
 *
 * @param changes sorted by time
 * @param end when the watch ended
 */
public record AddressTimeline(List<Change> changes, Instant end) {
  /**
   * A line of {@code ip -ts -o monitor address}. Addresses on lo are ignored, because a node with
   * the address on lo does not hold it. So is the /31 that lets it answer ARP for such an address.
   */
  private static final Pattern LINE =
      Pattern.compile(
          "^\\[([0-9T:.-]+)\\] (Deleted )?\\d+: (?!lo )\\S+ +inet6? ([0-9a-f.:]+)/(?!31 ).*");

  /** A node got the address or lost it. */
  public record Change(Instant at, String node, boolean present) {}

  /** A time during which exactly these nodes had the address. */
  public record Span(Instant from, Instant to, Set<String> nodes) {
    public Span {
      nodes = Set.copyOf(nodes);
    }

    /** Returns the length in milliseconds. */
    public long millis() {
      return Duration.between(from, to).toMillis();
    }
  }

  public AddressTimeline {
    changes = changes.stream().sorted(Comparator.comparing(Change::at)).toList();
  }

  /**
   * Returns the changes of one address from the log of one node. The kernel may repeat a line, for
   * example for a new lifetime. This does no harm, because such a change changes nothing.
   */
  static List<Change> parse(String node, String address, String log) {
    List<Change> found = new ArrayList<>();
    log.lines()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .filter(m -> m.group(3).equals(address))
        .forEach(
            m ->
                found.add(
                    new Change(
                        LocalDateTime.parse(m.group(1)).toInstant(ZoneOffset.UTC),
                        node,
                        m.group(2) == null)));
    return found;
  }

  /** Divides the whole time into spans without gaps. Empty if there was no change. */
  public List<Span> spans() {
    List<Span> spans = new ArrayList<>();
    Set<String> now = new TreeSet<>();
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      if (change.present()) {
        now.add(change.node());
      } else {
        now.remove(change.node());
      }
      Instant until = i + 1 < changes.size() ? changes.get(i + 1).at() : end;
      if (until.isAfter(change.at())) {
        spans.add(new Span(change.at(), until, now));
      }
    }
    return spans;
  }

  /**
   * Returns the longest uninterrupted time, in milliseconds, that several nodes had the address.
   */
  public long longestSharedMillis(Instant after) {
    long longest = 0;
    long length = 0;
    for (Span span : spans()) {
      Instant from = span.from().isBefore(after) ? after : span.from();
      boolean counts = span.nodes().size() > 1 && span.to().isAfter(from);
      length = counts ? length + Duration.between(from, span.to()).toMillis() : 0;
      longest = Math.max(longest, length);
    }
    return longest;
  }

  /** Returns the nodes that have the address at the end. */
  public Set<String> holders() {
    return spans().isEmpty() ? Set.of() : spans().getLast().nodes();
  }

  /** Returns all nodes that had the address at any time. */
  public Set<String> everHeld() {
    return changes.stream().filter(Change::present).map(Change::node).collect(toUnmodifiableSet());
  }

  /** Returns one line with the length of each span and its nodes. */
  public String summary() {
    StringBuilder text = new StringBuilder();
    for (Span span : spans()) {
      text.append(text.isEmpty() ? "" : ", ")
          .append(span.millis())
          .append(" ms ")
          .append(
              span.nodes().isEmpty() ? "nobody" : String.join("+", new TreeSet<>(span.nodes())));
    }
    return text.toString();
  }
}
