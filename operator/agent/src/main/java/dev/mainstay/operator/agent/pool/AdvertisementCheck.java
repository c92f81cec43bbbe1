package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.addresses.HolderSearch;
import dev.mainstay.operator.agent.addresses.VrrpListener;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.config.PoolConfigWriter;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the VRRP of a holder arrives here. If not, this node would become a second
 * holder. It listens for one holder at a time, and never waits.
 */
final class AdvertisementCheck {
  /** Each look starts a process. */
  private static final int LOOK_MILLIS = 150;

  private static final int VALID_MILLIS = 3000;

  private final PoolHost host;
  private final Map<PoolMember, Result> results = new HashMap<>();
  private @Nullable Attempt attempt;
  private long lookAt;

  /** {@code failures}: attempts in a row in which nothing has arrived. */
  private record Result(int failures, Vrrp vrrp, long millis) {}

  private record Attempt(PoolMember holder, Vrrp vrrp, VrrpListener listener, long end) {}

  AdvertisementCheck(PoolHost host) {
    this.host = host;
  }

  boolean hears(PoolMember holder) {
    return recent(holder).filter(result -> result.failures() == 0).isPresent();
  }

  private Optional<Result> recent(PoolMember holder) {
    return Optional.ofNullable(results.get(holder))
        .filter(result -> host.time().millis() - result.millis() < VALID_MILLIS);
  }

  /** Whether it waits for the first result of a holder. */
  boolean hurries() {
    return attempt != null && failures(attempt.holder()) == 0;
  }

  private int failures(PoolMember holder) {
    Result result = results.get(holder);
    return result == null ? 0 : result.failures();
  }

  /** Empty text if there is none. One failure may have met a hand-over. */
  String problem() {
    return results.entrySet().stream()
        .filter(entry -> entry.getValue().failures() > 1)
        .map(entry -> HolderSearch.unheard(entry.getValue().vrrp(), entry.getKey().node()))
        .min(Comparator.naturalOrder())
        .map(
            text ->
                text
                    + ": allow it in the firewalls, or remove the address from another"
                    + " program there")
        .orElse("");
  }

  /** Ends the attempt that is under way, if it has a result. */
  void collect() {
    long now = host.time().millis();
    if (attempt == null || now < lookAt) {
      return;
    }
    lookAt = now + LOOK_MILLIS;
    boolean heard = !attempt.listener().works() || attempt.listener().heard();
    if (heard || now >= attempt.end()) {
      results.put(
          attempt.holder(),
          new Result(heard ? 0 : failures(attempt.holder()) + 1, attempt.vrrp(), now));
      close();
    }
  }

  /** Begins an attempt for a holder that an address waits for, unless one is under way. */
  void listen(List<Eligibility> all) {
    Map<PoolMember, List<AssignedAddress>> waiting = new HashMap<>();
    for (Eligibility one : all) {
      one.awaitedHolder()
          .ifPresent(
              holder ->
                  waiting.computeIfAbsent(holder, _ -> new ArrayList<>()).add(one.assignment()));
    }
    results.keySet().removeIf(holder -> !waiting.containsKey(holder) && !hears(holder));
    if (attempt == null) {
      waiting.entrySet().stream()
          .filter(entry -> recent(entry.getKey()).isEmpty())
          .min(Comparator.comparingInt(entry -> failures(entry.getKey())))
          .ifPresent(entry -> begin(entry.getKey(), entry.getValue()));
    }
  }

  private void begin(PoolMember holder, List<AssignedAddress> assignments) {
    List<Vrrp> instances =
        assignments.stream()
            .map(
                assignment ->
                    PoolConfigWriter.vrrp(
                        assignment.config(), assignment.instance(), assignment.seat()))
            .toList();
    var listener = new VrrpListener(host.node(), host.slot(), instances);
    Vrrp first = instances.getFirst();
    attempt =
        new Attempt(
            holder, first, listener, host.time().millis() + HolderSearch.listeningMillis(first));
  }

  void close() {
    if (attempt != null) {
      attempt.listener().close();
      attempt = null;
    }
  }
}
