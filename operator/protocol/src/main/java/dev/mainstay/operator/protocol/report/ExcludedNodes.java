package dev.mainstay.operator.protocol.report;

import dev.mainstay.operator.protocol.lines.Lines;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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
  private static final String NODE = "node";
  private static final Pattern NAME = Pattern.compile("[a-z0-9.-]{1,253}");

  public ExcludedNodes {
    names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
  }

  public String page() {
    return Lines.text(
        FIRST_LINE,
        names.stream().map(name -> Lines.words(NODE, name)).collect(Collectors.joining()));
  }

  /** Empty if the page is cut off, comes from another program, or has a damaged name. */
  public static Optional<ExcludedNodes> parse(String page) {
    return Lines.parse(FIRST_LINE, page)
        .map(lines -> Lines.of(lines, NODE).map(line -> String.join(" ", line.words())).toList())
        .filter(names -> names.stream().allMatch(NAME.asMatchPredicate()))
        .map(names -> new ExcludedNodes(Set.copyOf(names)));
  }
}
