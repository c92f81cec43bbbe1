package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.HolderObservation;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Corrects the probes of a replica whose own node has a partial failure. They get lost, or its own
 * kernel answers them from an address that no client reaches. Pure.
 *
 * @param self node of this replica
 * @param own what it sees
 * @param peers by healthy node, what its replica sees
 */
record BrokenObserver(
    String self, HolderObservation own, Map<String, HolderObservation> peers, Instant now) {
  /** Leaves out the virtual IPs of which nothing reliable is known. */
  Map<IpAddress, AddressView> corrected(Map<IpAddress, AddressView> probes) {
    Map<IpAddress, AddressView> answers = new TreeMap<>();
    probes.forEach(
        (address, probe) ->
            answerToPeers(address)
                .map(this::answering)
                .or(() -> unconfirmed(address, probe))
                .ifPresent(answer -> answers.put(address, answer)));
    return answers;
  }

  /** What this replica adds to the others' observations. Their answers must not count twice. */
  HolderObservation contribution(HolderObservation corrected) {
    Map<IpAddress, String> answers = new TreeMap<>(corrected.answers());
    answers.keySet().removeIf(address -> answerToPeers(address).isPresent());
    return new HolderObservation(
        answers, corrected.claims(), corrected.kernels(), corrected.heard());
  }

  private Optional<String> answerToPeers(IpAddress address) {
    HolderViews views = HolderViews.of(address, peers, false);
    return views.network().isEmpty() ? Optional.empty() : views.holder();
  }

  private Optional<AddressView> unconfirmed(IpAddress address, AddressView probe) {
    if (probe.answering()) {
      boolean muted =
          self.equals(probe.holder())
              && !own.kernels().getOrDefault(address, Set.of()).contains(self);
      return muted ? Optional.empty() : Optional.of(probe);
    }
    if (!peers.isEmpty()) {
      return Optional.of(probe);
    }
    // Under heavy loss, the probe and the questions to all replicas often fail at the same moment.
    Instant since = probe.downSince();
    boolean brief = since == null || Duration.between(since, now).abs().compareTo(Holders.DEAD) < 0;
    return brief ? Optional.ofNullable(probe.holder()).map(this::answering) : Optional.empty();
  }

  private AddressView answering(String holder) {
    return new AddressView(holder, true, now, null);
  }
}
