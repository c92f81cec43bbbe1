package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.partial.Reach.Sample;
import dev.mainstay.operator.agent.partial.Reach.Tally;
import dev.mainstay.operator.agent.partial.Witness.Fitness;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.PartialFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Remembers the last rounds in one network, and says what the node does. Pure; for one thread. */
final class NetworkJudge {
  /** Longer than a witness's view can be old, and than the search for other holders can pause. */
  private static final int MEMORY_MILLIS = 10_000;

  /** keepalived repeats its first announcements after a second. */
  private static final int ANNOUNCED_MILLIS = 2000;

  private final Map<IpAddress, PeerHistory> samples = new HashMap<>();
  private final Map<IpAddress, Standing> peers = new TreeMap<>();
  private final Map<IpAddress, Long> heldSince = new HashMap<>();
  private final Map<IpAddress, Long> contestedAt = new HashMap<>();
  private Set<IpAddress> unsettled = Set.of();
  private Set<IpAddress> silentPeers = Set.of();
  private Standing standing;
  private long confirmedSince = Long.MIN_VALUE;
  private long closedUntil = Long.MIN_VALUE;
  private long fullUntil = Long.MIN_VALUE;

  /**
   * What keepalived does in this network.
   *
   * @param takesPart whether it holds the addresses, or would take them
   * @param contested held addresses for which another machine answers too
   * @param raised addresses for which its priority is raised
   * @param target whether a switchover leads to this node
   */
  record Role(
      boolean takesPart,
      Set<IpAddress> held,
      Set<IpAddress> contested,
      Set<IpAddress> raised,
      boolean target) {}

  /**
   * The measurements of one round.
   *
   * @param ownPort this node's handshakes with itself
   * @param unserved see {@link Diagnosis.Self}
   */
  record Round(
      long millis,
      Map<IpAddress, Sample> peers,
      Tally ownPort,
      List<Witness> others,
      Fitness fitness,
      boolean unserved,
      Role role) {}

  /**
   * What the node does until the next round.
   *
   * @param view what it tells the others
   * @param raised held addresses for which it has a higher priority than every standby node
   * @param muted addresses that it neither advertises nor announces
   * @param yielded those of them for which it does not answer ARP, because another node does
   * @param reclaimed held addresses to announce, because its mute has ended or a second holder has
   *     gone
   * @param brokenPeers by their address in this network
   * @param blockedPeers those whose agent answers, while their port has long accepted no handshake
   * @param doubtful whether any node has trouble with another one
   */
  record Decision(
      Witness view,
      Standing standing,
      Set<IpAddress> raised,
      Set<IpAddress> muted,
      Set<IpAddress> yielded,
      Set<IpAddress> reclaimed,
      Map<IpAddress, Symptom> brokenPeers,
      List<IpAddress> blockedPeers,
      boolean doubtful) {
    List<PartialFailure> report(long millis) {
      List<PartialFailure> found = new ArrayList<>();
      standing
          .symptom()
          .filter(symptom -> symptom != Symptom.ISOLATED)
          .map(
              symptom ->
                  standing.isRecent(millis)
                      ? symptom.evidence()
                      : "has recovered from a partial failure, and stays demoted for up to four minutes")
          .ifPresent(evidence -> found.add(new PartialFailure(view.source(), true, evidence)));
      brokenPeers.forEach(
          (peer, symptom) -> found.add(new PartialFailure(peer, false, symptom.evidence())));
      return found;
    }
  }

  NetworkJudge(Standing standing) {
    this.standing = standing;
  }

  /**
   * Handshakes with each peer in the next round. All get the same, so that they can be compared.
   * Many are needed only to measure a loss, and not for a firewall or a dead node.
   */
  int handshakes() {
    if (!samples.isEmpty() && samples.values().stream().allMatch(PeerHistory::neverAnswers)) {
      return 1;
    }
    boolean demotion =
        standing.isDemoted() || peers.values().stream().anyMatch(Standing::isDemoted);
    boolean measures =
        samples.values().stream()
            .anyMatch(peer -> peer.hasRecentLoss() && (demotion || !peer.keepsDropping()));
    return measures ? Reach.HANDSHAKES : 2;
  }

  Decision next(VrrpNetwork network, Round round) {
    remember(round);
    long now = round.millis();
    Role role = round.role();
    Map<IpAddress, Reach> reach = new HashMap<>();
    samples.forEach((peer, last) -> reach.put(peer, last.reach()));
    boolean fit = role.takesPart() && !standing.isBroken();
    Fitness fitness = !fit ? Fitness.UNFIT : now < fullUntil ? Fitness.FULL : round.fitness();
    var view = new Witness(network.source(), fitness, reach);
    var diagnosis = new Diagnosis(network.majority(), view, round.others());
    var self =
        new Diagnosis.Self(
            round.unserved(), !contestedAt.isEmpty(), now < closedUntil, now < fullUntil);
    // A node in FAULT gets no clients anyway, and its status has the cause.
    Optional<Symptom> found =
        role.takesPart() || standing.isBroken()
            ? diagnosis.ofSelf(self, standing)
            : Optional.empty();
    boolean soleHolder = !role.held().isEmpty() && !self.contested() && !standing.isRecent(now);
    // A second holder that got its priority back would take the clients from the first one.
    if (found.isPresent()
        || !diagnosis.isSuspectHolder(self, standing)
        || !standing.latest().isEmpty()) {
      standing = standing.next(found, soleHolder || role.target(), now);
    }
    Set<IpAddress> muted =
        network.virtualIps().stream().filter(ip -> isMuted(ip, now)).collect(Collectors.toSet());
    return new Decision(
        view,
        standing,
        raised(network, role, view, now),
        muted,
        muted.stream().filter(contestedAt::containsKey).collect(Collectors.toSet()),
        reclaimed(role, muted, view),
        brokenPeers(diagnosis, now),
        blockedPeers(round.others(), self),
        Stream.concat(Stream.of(view), round.others().stream())
            .anyMatch(w -> !w.peers().values().stream().allMatch(Reach::works)));
  }

  /**
   * A holder rises when a majority answers its handshakes, and for a while no other machine has
   * answered for the address. It stays raised beside a second holder, because that is the purpose.
   */
  private Set<IpAddress> raised(VrrpNetwork network, Role role, Witness view, long now) {
    boolean confirmed =
        1 + view.peers().values().stream().filter(Reach::works).count() >= network.majority();
    if (!confirmed) {
      confirmedSince = now;
    }
    return role.held().stream()
        .filter(_ -> !standing.isDemoted())
        .filter(ip -> role.raised().contains(ip) || isOnlyHolder(ip, now))
        .collect(Collectors.toSet());
  }

  private boolean isOnlyHolder(IpAddress address, long now) {
    long since = Math.max(confirmedSince, heldSince.getOrDefault(address, now));
    return now - since >= MEMORY_MILLIS && !contestedAt.containsKey(address);
  }

  /** A peer that returns may have had clients on its side of a partition, and yields silently. */
  private Set<IpAddress> reclaimed(Role role, Set<IpAddress> muted, Witness view) {
    boolean returned = silentPeers.stream().anyMatch(peer -> view.reach(peer) != Reach.SILENT);
    silentPeers =
        samples.keySet().stream()
            .filter(peer -> view.reach(peer) == Reach.SILENT)
            .collect(Collectors.toSet());
    Set<IpAddress> before = unsettled;
    unsettled =
        Stream.concat(muted.stream(), role.contested().stream()).collect(Collectors.toSet());
    return role.held().stream()
        .filter(ip -> (returned || before.contains(ip)) && !unsettled.contains(ip))
        .collect(Collectors.toSet());
  }

  /** The last node alive must tell the clients when it takes an address. */
  private boolean isMuted(IpAddress address, long now) {
    return standing.isBroken()
        && (!standing.symptom().equals(Optional.of(Symptom.ISOLATED))
            || now - heldSince.getOrDefault(address, now) >= ANNOUNCED_MILLIS);
  }

  private Map<IpAddress, Symptom> brokenPeers(Diagnosis diagnosis, long now) {
    Map<IpAddress, Symptom> broken = new TreeMap<>();
    for (IpAddress peer : samples.keySet()) {
      Standing before = peers.getOrDefault(peer, Standing.GOOD);
      Standing after = before.next(diagnosis.ofPeer(peer, before), false, now);
      peers.put(peer, after);
      after
          .symptom()
          .filter(_ -> after.isRecent(now))
          .ifPresent(symptom -> broken.put(peer, symptom));
    }
    return broken;
  }

  /**
   * A single peer that refuses or is full has trouble with its own program, not with a firewall.
   */
  private List<IpAddress> blockedPeers(List<Witness> others, Diagnosis.Self self) {
    boolean all =
        !self.portClosed() && samples.values().stream().allMatch(PeerHistory::neverAccepts);
    return others.stream()
        .filter(w -> w.fitness() != Fitness.FULL || self.portFull())
        .map(Witness::source)
        .filter(peer -> all || history(peer).keepsDropping())
        .sorted()
        .toList();
  }

  private PeerHistory history(IpAddress peer) {
    return samples.getOrDefault(peer, PeerHistory.EMPTY);
  }

  private void remember(Round round) {
    long now = round.millis();
    samples.keySet().retainAll(round.peers().keySet());
    peers.keySet().retainAll(round.peers().keySet());
    round.peers().forEach((peer, sample) -> samples.put(peer, history(peer).with(sample)));
    // Before its first round, the agent knows nothing about the port.
    if (round.ownPort().refused() > 0 || closedUntil == Long.MIN_VALUE) {
      closedUntil = now + MEMORY_MILLIS;
    }
    if (round.ownPort().lost() > 0) {
      fullUntil = now + MEMORY_MILLIS;
    }
    heldSince.keySet().retainAll(round.role().held());
    round.role().held().forEach(address -> heldSince.putIfAbsent(address, now));
    round.role().contested().forEach(address -> contestedAt.put(address, now));
    contestedAt.keySet().retainAll(round.role().held());
    contestedAt.values().removeIf(at -> now - at >= MEMORY_MILLIS);
  }
}
