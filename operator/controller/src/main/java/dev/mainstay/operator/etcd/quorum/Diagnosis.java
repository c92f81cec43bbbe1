package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.Assessment.Obstacle;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import java.util.stream.Collectors;

/**
 * Explains why a round did not prove everything.
 *
 * @param quorate whether the round proved a quorum
 */
record Diagnosis(Round round, Membership membership, boolean quorate) {

  Obstacle obstacle() {
    return !quorate ? unproven() : membership.contested() ? Obstacle.VIEWS_DIFFER : Obstacle.NONE;
  }

  /** The explanation as text; empty if nothing is wrong. */
  String detail() {
    String foreign = foreign();
    return !foreign.isEmpty() ? foreign + exclusion() : quorate ? contested() : silence();
  }

  private String contested() {
    return membership.contested()
        ? "the members report different member lists, and no list has a majority"
        : "";
  }

  /** Names the addresses that answer for another cluster. */
  private String foreign() {
    return round.answers().stream()
        .filter(a -> !membership.members().isEmpty() && !membership.owns(a))
        .map(a -> a.host() + " answers for cluster " + Member.hex(a.clusterId()))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private String exclusion() {
    return ForeignMembers.of(round.nodes(), round.answers())
        .map(ExcludedNodes::names)
        .filter(nodes -> !nodes.isEmpty())
        .map(
            nodes ->
                ". Mainstay excludes the API server of %s. %s"
                    .formatted(String.join(", ", nodes), ExcludedNodes.ADVICE))
        .orElse(
            ". Stop all clients that write, and find out which member was re-initialised; an"
                + " address that was never a member here must be removed from"
                + " spec.external.endpoints.");
  }

  private Obstacle unproven() {
    if (!round.credentialProblem().isEmpty()) {
      return Obstacle.CREDENTIALS_MISSING;
    }
    if (round.answers().isEmpty()) {
      return Obstacle.NO_TARGETS;
    }
    boolean anyCredentials =
        round.answers().stream().anyMatch(a -> a.failure() != null && a.failure().ofCredentials());
    boolean anyStatus = round.answers().stream().anyMatch(a -> a.status() != null);
    if (anyStatus && membership.members().isEmpty()) {
      return Obstacle.NO_MEMBERS_LISTED;
    }
    return anyCredentials && !anyStatus ? Obstacle.CREDENTIALS_REJECTED : Obstacle.UNREACHABLE;
  }

  private String silence() {
    if (!round.credentialProblem().isEmpty()) {
      return round.credentialProblem();
    }
    if (round.answers().isEmpty()) {
      return "no node matches the selector, so there is no address to probe";
    }
    if (unproven() == Obstacle.NO_MEMBERS_LISTED) {
      return round.answers().stream()
              .filter(a -> a.status() != null)
              .map(Answer::host)
              .sorted()
              .collect(Collectors.joining(", "))
          + " answers like etcd, but lists no member. Point the resource at a client address of a"
          + " real member, not at a proxy or another service";
    }
    String answers =
        round.answers().stream()
            .filter(a -> !a.detail().isEmpty())
            .map(a -> a.host() + ": " + a.detail())
            .sorted()
            .collect(Collectors.joining("; "));
    return answers
        + (unproven() == Obstacle.CREDENTIALS_REJECTED
            ? ". Compare ca.crt and the client certificate with etcd's CA, and the dates and addresses"
                + " of the members' certificates"
            : ". Check that etcd runs there, and that its client port is reachable from this node");
  }
}
