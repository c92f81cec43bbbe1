package dev.mainstay.operator.protocol.report;

import dev.mainstay.operator.protocol.lines.Lines;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes whose API server is about to stop serving, or serves badly. A replica tells the node
 * agents. Unlike {@link ExcludedNodes}, such a server stays the last resort.
 *
 * @param drained the node with the drain guard's permit, if there is one
 * @param announced virtual IPs that another node than the drained one announces by BGP
 * @param refusing nodes whose etcd member refuses connections while the others have a quorum
 * @param avoided API servers that should get no new connections
 */
public record LeavingNodes(
    Set<String> drained, Set<IpAddress> announced, Set<String> refusing, Set<Avoided> avoided) {
  public static final LeavingNodes NONE = new LeavingNodes(Set.of(), Set.of(), Set.of(), Set.of());

  /** Of the replica's page. It answers 503 until the replica knows the resources. */
  public static final String PATH = "/leaving";

  private static final String FIRST_LINE = "mainstay-leaving 1";
  private static final String AVOID = "avoid";
  private static final String DRAINED = "drained";
  private static final String ANNOUNCED = "announced";
  private static final String REFUSING = "refusing";
  private static final Pattern VALUE = Pattern.compile("[a-z0-9.:-]{1,253}");

  public LeavingNodes {
    drained = Collections.unmodifiableSortedSet(new TreeSet<>(drained));
    announced = Collections.unmodifiableSortedSet(new TreeSet<>(announced));
    refusing = Collections.unmodifiableSortedSet(new TreeSet<>(refusing));
    avoided = Set.copyOf(avoided);
  }

  /** Why an API server that is ready serves badly. */
  public enum Flaw {
    /** Clients would refuse its certificate. */
    CERTIFICATE,
    /** Its etcd member has a slow disk. */
    DISK
  }

  /** {@code statusPort}: of the agents of the endpoint that is meant. */
  public record Avoided(int statusPort, String node, Flaw flaw) {
    private static final Pattern WORDS =
        Pattern.compile("(\\d{1,5}) (" + VALUE + ") (CERTIFICATE|DISK)");

    private String line() {
      return Lines.words(AVOID, statusPort, node, flaw);
    }

    private static Set<Avoided> in(List<Lines.Line> lines) {
      return rests(lines, AVOID)
          .map(WORDS::matcher)
          .filter(Matcher::matches)
          .map(m -> new Avoided(Integer.parseInt(m.group(1)), m.group(2), Flaw.valueOf(m.group(3))))
          .collect(Collectors.toSet());
    }
  }

  public String page() {
    var lines = new StringBuilder();
    drained.forEach(node -> lines.append(Lines.words(DRAINED, node)));
    announced.forEach(address -> lines.append(Lines.words(ANNOUNCED, address)));
    refusing.forEach(node -> lines.append(Lines.words(REFUSING, node)));
    avoided.stream().map(Avoided::line).sorted().forEach(lines::append);
    return Lines.text(FIRST_LINE, lines);
  }

  /** Empty if the page is cut off, or comes from another program. */
  public static Optional<LeavingNodes> parse(String page) {
    return Lines.parse(FIRST_LINE, page)
        .map(
            lines ->
                new LeavingNodes(
                    Set.copyOf(values(lines, DRAINED)),
                    Set.copyOf(IpAddress.parseAll(values(lines, ANNOUNCED))),
                    Set.copyOf(values(lines, REFUSING)),
                    Avoided.in(lines)));
  }

  private static List<String> values(List<Lines.Line> lines, String kind) {
    return rests(lines, kind).filter(VALUE.asMatchPredicate()).toList();
  }

  private static Stream<String> rests(List<Lines.Line> lines, String kind) {
    return Lines.of(lines, kind).map(line -> String.join(" ", line.words()));
  }
}
