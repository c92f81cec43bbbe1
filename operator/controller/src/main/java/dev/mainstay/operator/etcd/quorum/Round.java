package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.RestoreStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All answers of one round, with everything else that was known at that time.
 *
 * @param time when the round began; no answer is older
 * @param nodes control-plane nodes as last listed; they may be outdated while the API server does
 *     not answer
 * @param apiReachable false while our own API calls fail; this is the second witness for a lost
 *     quorum
 * @param answers one for each address; empty if {@code credentialProblem} is not empty
 * @param zones by host of an external etcd's endpoint, its zone; an empty text if it has none
 * @param credentialProblem why no request could be sent; empty if there was no problem
 * @param performance the measurements that are available; they are read independently of the rounds
 * @param otherNodes the nodes that the resource does not select; there may be thousands
 * @param backupRuns whether a backup is being taken
 * @param restoreRecord the value of {@link RestoreRecord#KEY}, which may be empty; null if it could
 *     not be read
 * @param writtenRestore the restore in the status of the resource
 */
public record Round(
    Instant time,
    List<NodeFact> nodes,
    boolean apiReachable,
    List<Answer> answers,
    Map<String, String> zones,
    String credentialProblem,
    Performance performance,
    List<NodeFact> otherNodes,
    boolean backupRuns,
    @Nullable String restoreRecord,
    @Nullable RestoreStatus writtenRestore) {
  public Round {
    nodes = List.copyOf(nodes);
    zones = Map.copyOf(zones);
    answers = List.copyOf(answers);
    otherNodes = List.copyOf(otherNodes);
  }
}
