package dev.mainstay.operator.protocol.report;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The nodes whose etcd member belongs to another cluster than the majority's. Their API servers
 * answer with other data, so no client may reach them. A replica tells the node agents.
 *
 * @param names ascending
 */
public record ExcludedNodes(Set<String> names) {
  public static final ExcludedNodes NONE = new ExcludedNodes(Set.of());

  /** Of the replica's page. It answers 503 while the replica proves no majority. */
  public static final String PATH = "/excluded";

  /** What the exclusion does not cover, and how it ends. */
  public static final String ADVICE =
      "Pods may still reach such an API server through the Service kubernetes, so stop it."
          + " Then let its member join again with empty data: docs/alerts.md#mainstayetcdsplitbrain";

  private static final String FIRST_LINE = "mainstay-excluded 1";
  private static final String LAST_LINE = "end";
  private static final String NODE = "node ";
  private static final Pattern LINE = Pattern.compile(NODE + "[a-z0-9.-]{1,253}");

  public ExcludedNodes {
    names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
  }

  public String page() {
    var page = new StringBuilder(FIRST_LINE).append('\n');
    names.forEach(name -> page.append(NODE).append(name).append('\n'));
    return page.append(LAST_LINE).append('\n').toString();
  }

  /** Empty if the page is cut off, or comes from another program. */
  public static Optional<ExcludedNodes> parse(String page) {
    List<String> lines = page.lines().toList();
    if (lines.isEmpty()
        || !lines.getFirst().equals(FIRST_LINE)
        || !lines.getLast().equals(LAST_LINE)) {
      return Optional.empty();
    }
    Set<String> names = new TreeSet<>();
    for (String line : lines.subList(1, lines.size() - 1)) {
      if (!LINE.matcher(line).matches()) {
        return Optional.empty();
      }
      names.add(line.substring(NODE.length()));
    }
    return Optional.of(new ExcludedNodes(names));
  }
}
