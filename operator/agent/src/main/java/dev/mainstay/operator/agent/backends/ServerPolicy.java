package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.backends.ServerEvidence.Health;
import dev.mainstay.operator.agent.backends.ServerEvidence.Mark;
import dev.mainstay.operator.agent.backends.Verdict.Cause;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The one decision about API servers. A server gets no new connections only while another one
 * works, and loses its connections only after a fresh, good answer from such a server.
 * docs/design.md names the rules and their exceptions.
 */
record ServerPolicy(List<ServerEvidence> servers, long now) {
  /** The last one starts after 1.125 s, so one second of packet loss ends nothing. */
  static final int DEAD_HANDSHAKES = 16;

  /** Five seconds, so that a short outage of this node's own link ends nothing. */
  static final int OWN_LINK_HANDSHAKES = 67;

  /** Servers recover within this time of each other after an election or a lost quorum. */
  static final int FAILING_MILLIS = 5000;

  /** For a check of a server that is not overloaded. */
  static final int QUICK_MILLIS = 400;

  /** After an outage of this node's link, one peer may answer a second later than another. */
  private static final int PEER_ANSWERS_MILLIS = 1100;

  /** Long enough to ask two other servers. */
  private static final int MEMBER_PROOF_MILLIS = 1000;

  Verdict decide(ServerEvidence server) {
    if (server.is(Mark.FOREIGN)) {
      return Verdict.closeIf(true, Cause.FOREIGN); // wrong data is worse than none
    }
    List<ServerEvidence> alternatives = alternatives(server);
    if (alternatives.isEmpty()) {
      return Verdict.USE;
    }
    List<ServerEvidence> proven =
        alternatives.stream().filter(other -> other.check().isGood(now)).toList();
    if (server.isUnwanted()) {
      return Verdict.closeIf(
          !proven.isEmpty(), server.is(Mark.DRAINED) ? Cause.DRAINED : Cause.LOSSY);
    }
    boolean mayClose = !server.closed() && !proven.isEmpty();
    if (server.node().isSilent(now)) {
      return Verdict.closeIf(mayClose && isDead(server), Cause.SILENT);
    }
    if (mayClose && proven.stream().anyMatch(other -> lacksItsMember(server, other))) {
      return Verdict.closeIf(true, Cause.NO_MEMBER);
    }
    if (server.health() == Health.DOWN) {
      return Verdict.closeIf(
          mayClose && proven.stream().anyMatch(other -> failsAlone(server, other)), Cause.FAILING);
    }
    return Verdict.USE;
  }

  /**
   * Why the server gets no new connections even while it passes its checks. This holds beside any
   * verdict, and closes nothing. A slow server is still better than all clients on a single one.
   */
  Optional<Mark> flaw(ServerEvidence server) {
    if (server.is(Mark.BAD_CERTIFICATE) && servers.stream().anyMatch(other -> other.works(now))) {
      return Optional.of(Mark.BAD_CERTIFICATE);
    }
    return Optional.of(Mark.SLOW_DISK)
        .filter(server::is)
        .filter(
            slow ->
                servers.stream()
                        .filter(other -> other.works(now) && !other.isUnwanted() && !other.is(slow))
                        .count()
                    >= 2);
  }

  /**
   * The servers whose answer a decision is waiting for. A check costs a TLS handshake, so there are
   * none while all is well.
   *
   * @param hasClients whether this node looks for failing servers
   */
  Set<Backend> toCheck(boolean hasClients) {
    Set<Backend> wanted = new LinkedHashSet<>();
    for (ServerEvidence server : servers) {
      Cause cause = decide(server).cause();
      boolean suspect = cause == Cause.FAILING && hasClients && !server.closed();
      if (suspect) {
        wanted.add(server.server());
      }
      if ((suspect && mayFail(server))
          || (cause == Cause.SILENT && mayBeDead(server))
          || cause == Cause.DRAINED
          || cause == Cause.LOSSY) {
        witnesses(server).forEach(other -> wanted.add(other.server()));
      }
    }
    return wanted;
  }

  /** Where the server's clients would go. An unwanted server replaces only one that fails. */
  List<ServerEvidence> alternatives(ServerEvidence server) {
    List<ServerEvidence> working =
        servers.stream().filter(other -> !other.equals(server) && other.works(now)).toList();
    List<ServerEvidence> wanted = working.stream().filter(other -> !other.isUnwanted()).toList();
    return wanted.isEmpty() && !server.isUnwanted() ? working : wanted;
  }

  private boolean isDead(ServerEvidence server) {
    int needed = suspectsOwnLink(server) ? OWN_LINK_HANDSHAKES : DEAD_HANDSHAKES;
    return server.node().unanswered() >= needed;
  }

  /** Whether this node has two or more peers, and none has answered while the server was silent. */
  private boolean suspectsOwnLink(ServerEvidence silent) {
    List<NodeProbes> peers =
        servers.stream().filter(other -> !other.is(Mark.LOCAL)).map(ServerEvidence::node).toList();
    long since = silent.node().probedAt() - PEER_ANSWERS_MILLIS;
    return peers.size() >= 2
        && peers.stream().noneMatch(peer -> peer.answers(now) && peer.answersSince() <= since);
  }

  /** While etcd has no leader, all servers fail, and closing connections helps nobody. */
  private boolean failsAlone(ServerEvidence server, ServerEvidence other) {
    CheckResult own = server.check();
    return own.is(Readiness.FAILING, now)
        && other.check().readiness() == Readiness.READY
        && own.ended() - Math.max(own.since(), other.check().since()) >= FAILING_MILLIS;
  }

  /**
   * The cause is known, so this needs less time than {@link #failsAlone}. The other server must
   * answer quickly, so that a cluster that is only slow loses nothing.
   */
  private boolean lacksItsMember(ServerEvidence server, ServerEvidence other) {
    CheckResult answer = other.check();
    return server.is(Mark.MEMBER_REFUSES)
        && now - server.failedWithoutMember() <= MEMBER_PROOF_MILLIS
        && !other.is(Mark.MEMBER_REFUSES)
        && answer.readiness() == Readiness.READY
        && answer.begun() >= server.failedWithoutMember()
        && answer.ended() - answer.begun() <= QUICK_MILLIS;
  }

  private boolean mayFail(ServerEvidence server) {
    return !server.check().isFresh(now) || server.check().readiness() == Readiness.FAILING;
  }

  /** Half way, so that the other server's answer does not delay the closing. */
  private static boolean mayBeDead(ServerEvidence server) {
    return !server.closed() && server.node().unanswered() >= DEAD_HANDSHAKES / 2;
  }

  /** One ready server is enough. */
  private List<ServerEvidence> witnesses(ServerEvidence server) {
    List<ServerEvidence> alternatives = alternatives(server);
    Optional<ServerEvidence> ready =
        alternatives.stream().filter(other -> other.check().is(Readiness.READY, now)).findFirst();
    return ready.map(List::of).orElse(alternatives);
  }
}
