package dev.mainstay.operator.etcd.repair.nospace;

import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.quorum.Alarm;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts on which the next step of a NOSPACE recovery depends.
 *
 * @param forbidden why the resource allows no step now; empty if it does
 * @param clusters how many clusters answer at the watched addresses
 * @param members one for each entry of the member list, read just now
 * @param before the replicas whose turn comes before that of {@code self}
 * @param queued for how long this replica has waited for nothing but its turn
 */
public record NoSpaceRecoveryFacts(
    Instant now,
    Optional<String> forbidden,
    int clusters,
    List<Reading> members,
    List<Replica> before,
    Replica self,
    List<Replica> after,
    Duration queued) {
  public NoSpaceRecoveryFacts {
    members = List.copyOf(members);
    before = List.copyOf(before);
    after = List.copyOf(after);
  }

  /** {@code stopped}: whether somebody has put the stop file into its volume. */
  public record Replica(String node, boolean stopped, NoSpaceRecovery cure) {
    /** For the status page. */
    public String progress() {
      return "Mainstay on %s: %s".formatted(node, cure.message())
          + (cure.phase() == NoSpaceRecovery.Phase.RUNNING ? " " + NoSpaceRecovery.HANDS_OFF : "");
    }
  }

  /**
   * What a member says after a linearizable read.
   *
   * @param problem why it says nothing of use; empty if the other fields are valid
   */
  public record Reading(
      long id,
      String title,
      String problem,
      String version,
      boolean leads,
      Space space,
      List<Alarm> alarms) {
    public Reading {
      alarms = List.copyOf(alarms);
    }

    public static Reading failed(long id, String title, String problem) {
      return new Reading(id, title, problem, "", false, Space.UNKNOWN, List.of());
    }
  }

  /** The alarms of a kind that any member knows, each once. */
  public List<Alarm> alarms(Alarm.Kind kind) {
    return members.stream()
        .flatMap(m -> m.alarms().stream())
        .filter(a -> a.kind() == kind)
        .distinct()
        .toList();
  }

  /** One member's word is enough, because it has read through the leader. */
  boolean alarmEnded() {
    return members.stream().anyMatch(m -> m.problem().isEmpty())
        && alarms(Alarm.Kind.NOSPACE).isEmpty();
  }

  Stream<Replica> others() {
    return Stream.concat(before.stream(), after.stream());
  }

  Stream<Replica> replicas() {
    return Stream.concat(Stream.of(self), others());
  }

  /** A time in the future counts too, because a clock may have been set back. */
  boolean within(Duration span, Instant time) {
    return Duration.between(time, now).abs().compareTo(span) < 0;
  }
}
