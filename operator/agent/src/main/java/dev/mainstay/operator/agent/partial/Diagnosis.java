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
 * together and fails to reach it, or it reaches no API server, so that its clients lose nothing.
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

  /** {@code known}: whether it has a symptom already. Less evidence then keeps it. */
  Optional<Symptom> ofSelf(Self self, boolean known) {
    Set<Reach> faults = EnumSet.of(Reach.SMALL_ONLY);
    if (!self.portClosed()) {
      faults.add(Reach.REFUSES);
    }
    if (!self.portFull() || known) {
      faults.addAll(List.of(Reach.LOSSY, Reach.ONE_WAY, Reach.SILENT));
    }
    return witnessed(own.source(), faults, known)
        .or(() -> self.unserved() ? unserved(self.contested(), known) : Optional.empty());
  }

  Optional<Symptom> ofPeer(IpAddress peer, boolean known) {
    boolean full =
        others.stream().anyMatch(w -> w.source().equals(peer) && w.fitness() == Fitness.FULL);
    return full ? Optional.empty() : witnessed(peer, HALF_WORKING, known);
  }

  private Optional<Symptom> witnessed(IpAddress node, Set<Reach> faults, boolean known) {
    List<Witness> all =
        Stream.concat(Stream.of(own), others.stream())
            .filter(w -> !w.source().equals(node))
            .toList();
    List<Witness> accusers = all.stream().filter(w -> faults.contains(w.reach(node))).toList();
    // The majority is gone when a second node dies, but the first one is still broken.
    boolean lasts =
        known && all.stream().noneMatch(w -> w.reach(node).works() && !accusers.contains(w));
    List<Witness> fit = accusers.stream().filter(w -> w.fitness().couldServe()).toList();
    long agreeing =
        fit.stream()
            .filter(
                w ->
                    1 + fit.stream().filter(other -> prefers(w, other.source(), node)).count()
                        >= majority)
            .count();
    // A node that finds all its links bad cannot ask everybody, and needs only a second opinion.
    boolean admitted =
        node.equals(own.source())
            && hasNoGoodLink()
            && fit.stream()
                .anyMatch(
                    w ->
                        1
                                + w.peers().keySet().stream()
                                    .filter(other -> prefers(w, other, node))
                                    .count()
                            >= majority);
    return lasts || admitted || agreeing >= majority
        ? accusers.stream().map(w -> symptom(w.reach(node))).max(Comparator.naturalOrder())
        : Optional.empty();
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
    boolean lossy = others.isEmpty() && hasNoGoodLink();
    return lossy && alive >= majority ? Optional.of(Symptom.LOSSY) : Optional.empty();
  }
}
