package dev.mainstay.operator.etcd.quorum;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An alarm that is active in etcd. It is read from the errors of a member's status, because asking
 * for alarms would be a raft proposal. Every member lists the alarms of all members.
 *
 * @param memberId the member that the alarm is about, unsigned; 0 if etcd does not know, which can
 *     happen for CORRUPT
 */
public record Alarm(Kind kind, long memberId) {
  // Matches only the tokens. The text around them is different since etcd 3.7, which uses another
  // protobuf library.
  private static final Pattern TOKENS =
      Pattern.compile("(?:memberID:\\s*(\\d{1,20})\\W+)?alarm:\\s*(NOSPACE|CORRUPT)");

  /** The names are those of etcd. The worst one is last. */
  public enum Kind {
    NOSPACE,
    CORRUPT
  }

  /**
   * Finds the alarms in the errors of several members. Each alarm is returned once, in a stable
   * order.
   */
  public static List<Alarm> of(Collection<String> errors) {
    return errors.stream()
        .flatMap(Alarm::parse)
        .distinct()
        .sorted(
            (a, b) ->
                a.kind == b.kind
                    ? Long.compareUnsigned(a.memberId, b.memberId)
                    : a.kind.compareTo(b.kind))
        .toList();
  }

  private static Stream<Alarm> parse(String error) {
    return TOKENS
        .matcher(error)
        .results()
        .map(m -> new Alarm(Kind.valueOf(m.group(2)), memberId(m.group(1))));
  }

  private static long memberId(@Nullable String digits) {
    try {
      return digits == null ? 0 : Long.parseUnsignedLong(digits);
    } catch (NumberFormatException e) {
      return 0; // more than 64 bits, so it is not an id of etcd; the alarm counts all the same
    }
  }
}
