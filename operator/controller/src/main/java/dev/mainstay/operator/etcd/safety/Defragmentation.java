package dev.mainstay.operator.etcd.safety;

import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Quorum;
import dev.mainstay.operator.status.Excerpt;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Whether a member may be defragmented. Some versions of etcd can lose data if a snapshot of the
 * leader arrives meanwhile. For a full database only the version counts: it takes no writes anyway.
 *
 * @see <a href="https://github.com/etcd-io/etcd/pull/20653">the fix in etcd 3.5</a>
 */
public final class Defragmentation {
  private static final String PAGE = "docs/etcd.md#before-you-defragment.";

  /** For advice that may reach a member whose version is not known. */
  public static final String CAUTION =
      "Do not defragment etcd before 3.5.23, or 3.6.0 to 3.6.4, because that can damage data. Upgrade it or raise its quota: "
          + PAGE;

  private static final Pattern RELEASE = Pattern.compile("3\\.(\\d{1,4})\\.(\\d{1,4})");

  private Defragmentation() {}

  /** What follows a member's name in a sentence; empty if the version is known to be safe. */
  public static Optional<String> risk(String version) {
    return isFixed(version)
        ? Optional.empty()
        : Optional.of(
            "runs etcd %s, whose defragmentation can damage data. That is fixed in 3.5.23 and 3.6.5"
                .formatted(Excerpt.cut(version, 32)));
  }

  /** Names the first member that tells an unsafe version, and says what to do instead. */
  public static Optional<String> warning(List<MemberResult> members) {
    return members.stream()
        .filter(member -> !member.version().isEmpty())
        .flatMap(member -> risk(member.version()).map(risk -> member.title() + " " + risk).stream())
        .findFirst()
        .map(
            text -> text + ". Upgrade etcd first, or raise --quota-backend-bytes instead: " + PAGE);
  }

  /** Null if etcd can spare a voter. During a defragmentation the member answers no requests. */
  public static @Nullable String toleranceObjection(Quorum quorum) {
    return quorum.margin() < 1
        ? "the quorum needs every participating voter: the fault tolerance is 0."
        : null;
  }

  /** Null unless the member leads others. */
  public static @Nullable String leaderObjection(EtcdFacts seen, long member) {
    boolean leads = seen.leader().filter(l -> l.member().id() == member).isPresent();
    return leads && seen.findings().size() > 1
        ? "it is the leader, which would block all writes: defragment the others, then move the leadership."
        : null;
  }

  private static boolean isFixed(String version) {
    Matcher release = RELEASE.matcher(version);
    if (!release.matches()) {
      return false;
    }
    int minor = Integer.parseInt(release.group(1));
    int patch = Integer.parseInt(release.group(2));
    return minor > 6 || (minor == 6 && patch >= 5) || (minor == 5 && patch >= 23);
  }
}
