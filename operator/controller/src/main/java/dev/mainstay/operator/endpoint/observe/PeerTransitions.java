package dev.mainstay.operator.endpoint.observe;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads over HTTP what the other replicas observed. A replica on the old or the new holder reaches
 * the address through its own kernel, so it cannot judge the network. That is why the leader needs
 * the others.
 */
public final class PeerTransitions {
  private static final Logger LOG = LoggerFactory.getLogger(PeerTransitions.class);

  /**
   * Replicas are asked at least every ten seconds. An answer counts until the next question ends.
   */
  static final Duration FRESH = Duration.ofSeconds(12);

  /** An answer takes milliseconds. If a later one has news, it starts another reconcile. */
  private static final Duration PATIENCE = Duration.ofMillis(250);

  private final Fetcher fetcher;
  private final Clock clock;
  private final Executor threads;
  private final InetSocketAddress self;
  private final Consumer<String> onChange;
  private final Map<IpAddress, Heard> byPeer = new ConcurrentHashMap<>();
  private final Map<IpAddress, CompletableFuture<Void>> questions = new ConcurrentHashMap<>();
  private final Set<IpAddress> silent = ConcurrentHashMap.newKeySet();

  /**
   * Asks nobody before {@link #refresh} is called.
   *
   * @param threads one virtual thread per task
   * @param self where this replica serves its pages; the others use the same port
   * @param onChange gets the name of each resource in an answer that differs from the one before
   */
  public PeerTransitions(
      Fetcher fetcher,
      Clock clock,
      Executor threads,
      InetSocketAddress self,
      Consumer<String> onChange) {
    this.fetcher = fetcher;
    this.clock = clock;
    this.threads = threads;
    this.self = self;
    this.onChange = onChange;
  }

  /**
   * Past and current observations of one replica, in the format of {@code /observations}.
   *
   * @param observer node of the replica
   * @param endpoints transitions by resource name
   * @param holders by resource name, who has its virtual IPs now
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Observations(
      String observer,
      Map<String, List<Transition>> endpoints,
      Map<String, HolderObservation> holders) {
    public Observations {
      requireNonNull(observer, "observer");

      endpoints = endpoints == null ? Map.of() : Map.copyOf(endpoints);
      endpoints.values().forEach(moves -> moves.forEach(Objects::requireNonNull));
      holders = holders == null ? Map.of() : Map.copyOf(holders);
    }
  }

  /** The last answer of a peer, as text and parsed. Most answers are the same as the one before. */
  private record Heard(String page, Observations seen, Instant at) {}

  /**
   * Asks all other replicas at the same time, and waits for at most a quarter of a second. If a
   * peer no longer answers, the moves that it reported earlier are kept, but its current view is
   * unknown.
   */
  public void refresh(Collection<IpAddress> replicaAddresses) {
    questions.keySet().retainAll(replicaAddresses);
    askAll(replicaAddresses);
  }

  /**
   * Asks the same replicas as the last time, because they may see trouble that this one does not.
   */
  public void refresh() {
    askAll(Set.copyOf(questions.keySet()));
  }

  private void askAll(Collection<IpAddress> replicaAddresses) {
    List<CompletableFuture<?>> expected = new ArrayList<>();
    for (IpAddress address : replicaAddresses) {
      if (!address.socket(self.getPort()).equals(self)) {
        question(address).ifPresent(expected::add);
      }
    }
    try {
      CompletableFuture.allOf(expected.toArray(CompletableFuture[]::new))
          .get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      // The reconcile goes on with the answers that are there.
    } catch (ExecutionException e) {
      LOG.warn("cannot query another operator replica", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Asks a peer, unless a question is still open. Returns the answer to wait for; empty if the last
   * question failed, because a dead node must not delay every reconcile.
   */
  private Optional<CompletableFuture<?>> question(IpAddress address) {
    CompletableFuture<?> open =
        questions.compute(
            address,
            (_, last) ->
                last == null || last.isDone()
                    ? CompletableFuture.runAsync(() -> ask(address), threads)
                    : last);
    return silent.contains(address) ? Optional.empty() : Optional.of(open);
  }

  private void ask(IpAddress address) {
    fetcher
        .text(address, self.getPort(), "/observations")
        .flatMap(page -> heard(address, page))
        .ifPresentOrElse(
            heard -> {
              Heard before = byPeer.put(address, heard);
              if (silent.remove(address) || before == null || !heard.page().equals(before.page())) {
                heard.seen().holders().keySet().forEach(onChange);
              }
            },
            () -> silent.add(address));
  }

  private Optional<Heard> heard(IpAddress address, String page) {
    Heard before = byPeer.get(address);
    Optional<Observations> parsed =
        before != null && before.page().equals(page)
            ? Optional.of(before.seen())
            : fetcher.parsed(page, Observations.class);
    return parsed.map(seen -> new Heard(page, seen, clock.instant()));
  }

  /**
   * By peer's node, the holders of one resource's virtual IPs. Includes only peers that answered
   * recently.
   */
  public Map<String, HolderObservation> holders(String endpoint, Instant now) {
    Map<String, HolderObservation> seen = new TreeMap<>();
    byPeer.forEach(
        (address, heard) -> {
          boolean answers = questions.containsKey(address) && !silent.contains(address);
          if (answers && Duration.between(heard.at(), now).abs().compareTo(FRESH) <= 0) {
            Observations said = heard.seen();
            seen.put(
                said.observer(), said.holders().getOrDefault(endpoint, HolderObservation.NOTHING));
          }
        });
    return seen;
  }

  /** All transitions of one resource that peers reported. */
  public List<Transition> of(String endpoint) {
    List<Transition> all = new ArrayList<>();
    byPeer
        .values()
        .forEach(h -> all.addAll(h.seen().endpoints().getOrDefault(endpoint, List.of())));
    return all;
  }
}
