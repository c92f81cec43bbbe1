package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.partial.Reach.Sample;
import dev.mainstay.operator.agent.partial.Reach.Tally;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The last rounds with one peer, the oldest first. */
record PeerHistory(List<Sample> samples) {
  static final PeerHistory EMPTY = new PeerHistory(List.of());

  /** Twice as many as a demotion needs, so that the fault of a single node is found first. */
  private static final int ROUNDS = 15;

  PeerHistory with(Sample sample) {
    return new PeerHistory(Stream.concat(last(ROUNDS - 1).stream(), Stream.of(sample)).toList());
  }

  Reach reach() {
    return Reach.of(last(Reach.ROUNDS));
  }

  boolean hasRecentLoss() {
    return last(Reach.ROUNDS).stream().anyMatch(sample -> sample.handshakes().lost() > 0);
  }

  boolean neverAnswers() {
    return always(Tally::isSilent);
  }

  /** A firewall that rejects with ICMP refuses a few handshakes, and drops the rest. */
  boolean keepsDropping() {
    return always(tally -> tally.accepted() == 0 && tally.lost() > 0);
  }

  boolean neverAccepts() {
    return always(tally -> tally.accepted() == 0 && !tally.equals(Tally.NONE));
  }

  private boolean always(Predicate<Tally> test) {
    return samples.size() == ROUNDS && samples.stream().map(Sample::handshakes).allMatch(test);
  }

  private List<Sample> last(int rounds) {
    return samples.subList(Math.max(0, samples.size() - rounds), samples.size());
  }
}
