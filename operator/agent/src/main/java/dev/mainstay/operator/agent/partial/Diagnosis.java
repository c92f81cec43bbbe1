package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.partial.Witness.Fitness;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a node only half works in one network. Either a majority of all nodes works
 * together and fails to reach it, or it reaches no API server, so that its clients lose nothing. So
 * a node that could serve is broken only while a witness could serve instead. A broken node is no
 * such witness, which keeps the nodes from all muting themselves.
 *
 * @param own what this node sees
 * @param others what the other nodes have just said
 */
record Diagnosis(int majority, Witness own, List<Witness> others) {
  /** A peer that is silent may be dead, and one that refuses may only lack its API server. */
  private static final Set<Reach> HALF_WORKING =
      Set.of(Reach.ONE_WAY, Reach.LOSSY, Reach.SMALL_ONLY);

  /**
   * What only the node itself knows.
   *
   * @param unserved whether its own API server is not ready, and no other one answers at all
   * @param contested whether another machine answers for a virtual IP that it has too
   * @param portClosed whether its port has lately refused its own handshakes
   * @param portFull whether it has lately dropped them, as an overloaded or frozen program does
   */
  record Self(boolean unserved, boolean contested, boolean portClosed, boolean portFull) {}

  /** {@code before}: a fault that was proven needs fewer witnesses to last. */
  Optional<Symptom> ofSelf(Self self, Standing before) {
    boolean known = before.isBroken() && before.isProven();
    return witnessed(own.source(), ownFaults(self, known), before)
        .or(() -> self.unserved() ? unserved(self.contested(), known) : Optional.empty());
  }

  /**
   * Whether this node may be a second holder because it does not hear the first one. Otherwise the
   * other machine is a stranger, or all nodes have the same trouble.
   */
  boolean isSuspectHolder(Self self, Standing before) {
    return self.contested()
        && (others.isEmpty()
            ? before.isProven()
            : accusers(own.source(), ownFaults(self, false)).stream()
                .anyMatch(w -> !hasSameFault(w, own.source())));
  }

  /** What the state of its own port does not explain. */
  private static Set<Reach> ownFaults(Self self, boolean known) {
    Set<Reach> faults = EnumSet.of(Reach.SMALL_ONLY);
    if (!self.portClosed()) {
      faults.add(Reach.REFUSES);
    }
    if (!self.portFull() || known) {
      faults.addAll(List.of(Reach.LOSSY, Reach.ONE_WAY, Reach.SILENT));
    }
    return faults;
  }

  Optional<Symptom> ofPeer(IpAddress peer, Standing before) {
    boolean full =
        others.stream().anyMatch(w -> w.source().equals(peer) && w.fitness() == Fitness.FULL);
    return full ? Optional.empty() : witnessed(peer, HALF_WORKING, before);
  }

  private Optional<Symptom> witnessed(IpAddress node, Set<Reach> faults, Standing before) {
    List<Witness> accusers = accusers(node, faults);
    List<Witness> fit = accusers.stream().filter(w -> w.fitness().couldServe()).toList();
    // The majority is gone when a second node dies, but the first one is still broken.
    boolean lasts = before.isWitnessed() && nobodyReaches(node, faults) && oneIsBetter(fit, node);
    return majorityAgrees(fit, node) || admitsIt(fit, node) || lasts
        ? accusers.stream().map(w -> symptom(w.reach(node))).max(Comparator.naturalOrder())
        : Optional.empty();
  }

  private Stream<Witness> views() {
    return Stream.concat(Stream.of(own), others.stream());
  }

  private Stream<Witness> witnessesOf(IpAddress node) {
    return views().filter(w -> !w.source().equals(node));
  }

  private List<Witness> accusers(IpAddress node, Set<Reach> faults) {
    return witnessesOf(node).filter(w -> faults.contains(w.reach(node))).toList();
  }

  /** The accusers are a majority of all nodes, and reach each other. */
  private boolean majorityAgrees(List<Witness> fit, IpAddress node) {
    List<IpAddress> sources = fit.stream().map(Witness::source).toList();
    return fit.stream().filter(w -> formsMajority(w, sources, node)).count() >= majority;
  }

  /** A node that finds all its links bad cannot ask everybody, and needs only a second opinion. */
  private boolean admitsIt(List<Witness> fit, IpAddress node) {
    return node.equals(own.source())
        && hasNoGoodLink()
        && fit.stream().anyMatch(w -> formsMajority(w, w.peers().keySet(), node));
  }

  private boolean formsMajority(Witness witness, Collection<IpAddress> with, IpAddress accused) {
    return 1 + with.stream().filter(other -> prefers(witness, other, accused)).count() >= majority;
  }

  private boolean nobodyReaches(IpAddress node, Set<Reach> faults) {
    return witnessesOf(node)
        .map(w -> w.reach(node))
        .filter(Reach::works)
        .allMatch(faults::contains);
  }

  private boolean oneIsBetter(List<Witness> fit, IpAddress node) {
    return fit.stream().anyMatch(w -> !hasSameFault(w, node));
  }

  /** Whether some node says the same about the accuser, as with the same firewall everywhere. */
  private boolean hasSameFault(Witness accuser, IpAddress accused) {
    Reach fault = accuser.reach(accused);
    // A bad link looks the same from both ends, so only a third node can tell.
    boolean mutual = fault == Reach.LOSSY || fault == Reach.SMALL_ONLY;
    return (mutual ? witnessesOf(accused) : views())
        .anyMatch(w -> w.reach(accuser.source()) == fault);
  }

  private boolean hasNoGoodLink() {
    return own.peers().values().stream()
        .allMatch(reach -> reach == Reach.LOSSY || reach.isUnanswered());
  }

  /** False if the witness has the same trouble with both, as with the same firewall everywhere. */
  private static boolean prefers(Witness witness, IpAddress other, IpAddress accused) {
    return witness.reach(other).works() && witness.reach(other) != witness.reach(accused);
  }

  private static Symptom symptom(Reach reach) {
    return reach == Reach.LOSSY
        ? Symptom.LOSSY
        : reach == Reach.SMALL_ONLY ? Symptom.SMALL_ONLY : Symptom.UNREACHABLE;
  }

  private Optional<Symptom> unserved(boolean contested, boolean known) {
    if (others.stream().filter(w -> w.fitness() == Fitness.PROVEN).count()
        >= (known ? 1 : majority)) {
      return Optional.of(Symptom.CUT_OFF);
    }
    // A node that can ask a witness is not deaf, even if a firewall drops its handshakes.
    return others.isEmpty() ? withoutWitnesses(contested, known) : Optional.empty();
  }

  private Optional<Symptom> withoutWitnesses(boolean contested, boolean known) {
    Collection<Reach> links = own.peers().values();
    long alive = links.stream().filter(reach -> reach != Reach.SILENT).count();
    if (links.stream().allMatch(Reach::isUnanswered)) {
      // A healthy node beside a deaf and a dead one gets no answer either, but hears the deaf one.
      boolean itsOwnFault = known || alive == 0 || (contested && alive >= majority);
      return itsOwnFault
          ? Optional.of(contested ? Symptom.DEAF : Symptom.ISOLATED)
          : Optional.empty();
    }
    // With so much loss, no witness can be asked.
    return hasNoGoodLink() && alive >= majority ? Optional.of(Symptom.LOSSY) : Optional.empty();
  }
}
