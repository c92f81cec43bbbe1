package dev.mainstay.operator.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What one API server says to the operator's service account token. Pure.
 *
 * @param keys ids of the keys with which it verifies tokens; empty if it does not show them
 */
public record TokenAnswer(boolean accepted, Set<String> keys) {
  public static final ConditionResult NOT_COMPARED =
      ConditionResult.unknown(
          "Too few API servers have responded to requests with the operator's token to"
              + " compare them.");

  public TokenAnswer {
    keys = Set.copyOf(keys);
  }

  /** The condition TokensAccepted. {@code answers}: by node, without the silent ones. */
  public static ConditionResult compare(Map<String, TokenAnswer> answers, int servers) {
    // If all refuse it, the fault is in the token.
    if (answers.size() < Math.min(2, servers)
        || answers.values().stream().noneMatch(TokenAnswer::accepted)) {
      return NOT_COMPARED;
    }
    Map<Boolean, List<String>> byResult = new TreeMap<>();
    Map<Set<String>, List<String>> byKeys = new LinkedHashMap<>();
    new TreeMap<>(answers)
        .forEach(
            (node, answer) -> {
              byResult.computeIfAbsent(answer.accepted(), _ -> new ArrayList<>()).add(node);
              if (!answer.keys().isEmpty()) {
                byKeys.computeIfAbsent(answer.keys(), _ -> new ArrayList<>()).add(node);
              }
            });
    List<String> refusing = byResult.get(false);
    if (refusing != null) {
      return differ(
          "A service account token that works elsewhere gets 401 from the API server of "
              + String.join(", ", refusing),
          byResult.values());
    }
    return byKeys.size() > 1
        ? differ(
            "The API servers verify service account tokens with different keys", byKeys.values())
        : new ConditionResult(
            ConditionStatus.TRUE,
            EndpointReason.SAME_KEYS,
            "Every API server that answers the operator accepts its token, and none publishes"
                + " different keys.");
  }

  /** Suspects the minority, because the odd server may be the one that issued the token. */
  private static ConditionResult differ(String finding, Collection<List<String>> groups) {
    int all = groups.stream().mapToInt(List::size).sum();
    String suspects =
        groups.stream()
            .filter(group -> 2 * group.size() <= all)
            .map(group -> String.join(", ", group))
            .collect(Collectors.joining(" or "));
    return new ConditionResult(
        ConditionStatus.FALSE,
        EndpointReason.KEYS_DIFFER,
        ("%s, so requests of pods can fail. The likely cause is the service account key of %s."
                + " Compare the key files (with kubeadm, /etc/kubernetes/pki/sa.*),"
                + " --service-account-issuer and the clocks of the nodes: docs/maintenance.md#service-account-keys.")
            .formatted(finding, suspects));
  }
}
