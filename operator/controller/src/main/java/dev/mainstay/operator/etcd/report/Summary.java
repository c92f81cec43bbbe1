package dev.mainstay.operator.etcd.report;

import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.StateMessage;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes the state in one or two sentences. They contain no times or counters, so the text stays
 * the same while the state does.
 */
final class Summary {
  private Summary() {}

  static String of(TopologyView view) {
    String numbers =
        view.quorum()
            .map(
                q ->
                    "%d of %d voters participate, %d required; "
                        .formatted(q.participating(), q.voters(), q.required()))
            .orElse("");
    String links =
        view.links().interrupted().unconfirmed().isEmpty()
            ? ""
            : " After an interruption, the links between followers count once all their heartbeats arrive again.";
    return numbers
        + unsettled(view).orElseGet(() -> consequence(view) + links + " " + StateMessage.of(view));
  }

  /** The members are published sooner than the state, which has a hold time. */
  private static Optional<String> unsettled(TopologyView view) {
    boolean enough = view.quorum().filter(q -> q.margin() >= 0).isPresent();
    return switch (view.state()) {
      case Healthy, Degraded, AtRisk, ReadOnly ->
          enough
              ? Optional.empty()
              : Optional.of(
                  ("no quorum is proven now, as in an election. "
                          + StateMessage.problems(view.findings()))
                      .strip());
      case QuorumLost ->
          Optional.of("the quorum seems to be back, which the next probe has to confirm.")
              .filter(_ -> enough);
      case Unknown, SplitBrain -> Optional.empty();
    };
  }

  /**
   * For an external etcd the API server is not mentioned, because that etcd may serve something
   * else.
   */
  private static String consequence(TopologyView view) {
    boolean stacked = !view.latest().nodes().isEmpty();
    return switch (view.state()) {
      case Unknown -> "whether etcd has a quorum is not known.";
      case QuorumLost ->
          switch (view.lossPrecision()) {
            case Proven ->
                stacked
                    ? "quorum is lost, the API server cannot write."
                    : "quorum is lost, nothing can be written.";
            case Inferred, None ->
                stacked
                    ? "quorum is lost as seen from here, the API server does not answer."
                    : "quorum is lost as seen from here.";
          };
      case SplitBrain -> "there is more than one cluster.";
      case Healthy, Degraded, AtRisk, ReadOnly -> {
        int now =
            Math.min(view.faultToleranceNow().orElse(-1), view.quorum().orElseThrow().margin());
        yield now < 0
            ? "how many more may fail is not known."
            : now == 0
                ? "losing one more %s %s."
                    .formatted(
                        view.links().allCount() ? "stops" : "can stop",
                        stacked ? "the API server" : "every write")
                : now == 1 ? "1 more may fail." : now + " more may fail.";
      }
    };
  }

  /** The lowest version among the members that answer; null if no version is known. */
  static @Nullable String lowestVersion(TopologyView view) {
    return view.findings().stream()
        .map(MemberResult::version)
        .filter(v -> !v.isEmpty() && v.length() <= 32)
        .min(Comparator.comparing(Summary::numbers, Arrays::compare))
        .orElse(null);
  }

  private static int[] numbers(String version) {
    return Arrays.stream(version.split("\\D+", -1))
        .filter(part -> !part.isEmpty() && part.length() < 9)
        .mapToInt(Integer::parseInt)
        .toArray();
  }
}
