package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.wakeup.PeerPages;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Asks the other agents what they see. Nobody can submit evidence: it is only fetched, from the
 * addresses in the configuration. Request and answer are padded beyond an Ethernet frame, which
 * shows a wrong MTU. For one thread.
 */
final class Witnesses {
  static final String PADDING = "-".repeat(2000);

  /** While nothing is in doubt, every second round is enough. */
  private static final int CALM_MILLIS = 1800;

  /** Covers two failed requests. */
  private static final int VALID_MILLIS = 3500;

  private final PeerPages large;
  private final PeerPages small;
  private final Executor threads;
  private final Map<Route, Answer> answers = new HashMap<>();
  private final Map<Route, CompletableFuture<Optional<String>>> largeRequests = new HashMap<>();
  private final Map<Route, CompletableFuture<Optional<String>>> smallRequests = new HashMap<>();

  /** Another node's address, and this node's in the same network. */
  record Route(IpAddress source, IpAddress peer) {}

  private record Answer(List<Witness> views, long millis, boolean large) {}

  Witnesses(PeerPages large, PeerPages small, Executor threads) {
    this.large = large;
    this.small = small;
    this.threads = threads;
  }

  /** Starts the requests that are due. Both sizes run side by side, so a busy peer delays both. */
  void ask(Set<Route> routes, boolean doubtful, List<String> digests, long millis) {
    for (Route route : routes) {
      Answer last = answers.get(route);
      boolean failed = last == null || !last.large();
      if (last == null || failed || doubtful || millis - last.millis() >= CALM_MILLIS) {
        largeRequests.put(route, request(large, route, digests));
      }
      if (failed) {
        smallRequests.put(route, request(small, route, digests));
      }
    }
  }

  private CompletableFuture<Optional<String>> request(
      PeerPages pages, Route route, List<String> digests) {
    return CompletableFuture.supplyAsync(
            () -> pages.fetch(route.source(), route.peer(), digests), threads)
        .exceptionally(_ -> Optional.empty());
  }

  /**
   * Waits for the requests, which have a timeout. Returns the peers that answered only the small
   * one.
   *
   * @param millis when they were started
   */
  Set<IpAddress> await(long millis) {
    Set<IpAddress> smallOnly = new HashSet<>();
    largeRequests.forEach(
        (route, request) -> {
          Optional<String> whole = request.join();
          Optional<String> page = whole.or(() -> smallRequests.getOrDefault(route, request).join());
          if (page.isEmpty()) {
            answers.computeIfPresent(
                route, (_, old) -> new Answer(old.views(), old.millis(), false));
            return;
          }
          answers.put(route, new Answer(Witness.parse(page.get()), millis, whole.isPresent()));
          if (whole.isEmpty()) {
            smallOnly.add(route.peer());
          }
        });
    largeRequests.clear();
    smallRequests.clear();
    answers.values().removeIf(answer -> millis - answer.millis() >= VALID_MILLIS);
    return smallOnly;
  }

  /** The newest view of each peer, over whichever network it came. A page has only one vote. */
  List<Witness> of(VrrpNetwork network) {
    Map<IpAddress, Witness> views = new TreeMap<>();
    answers.values().stream()
        .sorted(Comparator.comparingLong(Answer::millis))
        .flatMap(
            answer ->
                answer.views().stream().filter(w -> network.peers().contains(w.source())).limit(1))
        .forEachOrdered(view -> views.put(view.source(), view));
    return List.copyOf(views.values());
  }
}
