package dev.mainstay.operator.endpoint.service;

import dev.mainstay.operator.endpoint.service.ServiceWrite.Bridge;
import dev.mainstay.operator.endpoint.service.ServiceWrite.DropBridge;
import dev.mainstay.operator.endpoint.service.ServiceWrite.ForgetPort;
import dev.mainstay.operator.endpoint.service.ServiceWrite.KeepPort;
import dev.mainstay.operator.endpoint.service.ServiceWrite.Lead;
import dev.mainstay.operator.endpoint.service.ServiceWrite.Mark;
import dev.mainstay.operator.status.ConditionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what to write so that the Service leads to the virtual IP, or to the API servers again.
 *
 * <p>The API does not tell which flags an API server has. But one that still writes the main slice
 * removes every foreign label from it within ten seconds. So Mainstay labels the slice, and
 * replaces its addresses only if the label stays or if the slice is empty.
 */
public final class ServiceRules {
  /** Two rounds of an API server's endpoint reconciler. */
  static final Duration QUIET = Duration.ofSeconds(20);

  /**
   * The label is set again after this time, because an API server that is killed leaves no sign.
   */
  static final Duration MARK_AGAIN = Duration.ofMinutes(2);

  private ServiceRules() {}

  /**
   * What earlier reconciles saw.
   *
   * @param labelled time for which the main slice has kept its label
   * @param sinceMark time since this process labelled it; empty if it never did
   * @param overwritten whether the condition says that an API server writes the slice
   */
  public record History(Duration labelled, Optional<Duration> sinceMark, boolean overwritten) {}

  /** {@code writes} in their order; {@code line}: the condition once they are done. */
  public record Decision(List<ServiceWrite> writes, ConditionResult line) {}

  /** {@code endpoints}: where the Endpoints object leads. */
  public static Decision next(
      ServiceWish wish, ServiceObjects is, Destination endpoints, History history) {
    if (!wish.wanted()) {
      List<ServiceWrite> writes = handBack(wish, is, endpoints);
      boolean ours =
          is.main().belongsTo(wish.name()) || writes.stream().anyMatch(Lead.class::isInstance);
      return new Decision(writes, ours ? ServiceTexts.handedBack() : ServiceTexts.NOT_REQUESTED);
    }
    Optional<ConditionResult> refusal = wish.refusal();
    if (refusal.isPresent()) {
      return new Decision(handBack(wish, is, endpoints), refusal.get());
    }
    // An address that is in use stays during an outage. Otherwise each failover would change it.
    boolean usable =
        wish.answers()
            || leads(is.main(), wish.virtualIp())
            || leads(is.bridge(), wish.virtualIp());
    return usable ? take(wish, is, endpoints, history) : await(wish, is, endpoints);
  }

  private static boolean leads(Slice slice, Destination virtualIp) {
    return slice.virtual() && slice.to().equals(virtualIp);
  }

  private static Decision take(
      ServiceWish wish, ServiceObjects is, Destination endpoints, History history) {
    Slice main = is.main();
    Destination virtualIp = wish.virtualIp();
    boolean labelled = main.owner() != null;
    // The bridge is removed only after a quiet time, so a new leader need not wait for another.
    boolean settled = main.virtual() && is.bridge().owner() == null;
    boolean quiet = labelled && (settled || history.labelled().compareTo(QUIET) >= 0);
    List<ServiceWrite> writes = new ArrayList<>(keepPort(wish, is));
    if (!quiet && !(is.bridge().belongsTo(wish.name()) && leads(is.bridge(), virtualIp))) {
      writes.add(new Bridge(virtualIp));
    }
    if (quiet || main.to().isEmpty() || (labelled && main.virtual())) {
      if (!main.belongsTo(wish.name()) || !leads(main, virtualIp) || !endpoints.equals(virtualIp)) {
        writes.add(new Lead(virtualIp, true));
      }
      if (quiet && is.bridge().owner() != null) {
        writes.add(new DropBridge());
      }
      return new Decision(writes, quiet ? ServiceTexts.leads(virtualIp) : ServiceTexts.checking());
    }
    boolean lately = history.sinceMark().filter(t -> t.compareTo(MARK_AGAIN) < 0).isPresent();
    boolean wrongPort = hasLeftOverPort(is);
    if (wrongPort) {
      // First, because only the stored port shows that this one is wrong.
      writes.addFirst(correctPort(wish, is));
    } else if (!labelled && !lately) {
      writes.add(new Mark());
    }
    boolean overwritten = history.overwritten() || wrongPort || (!labelled && lately);
    return new Decision(
        writes, overwritten ? ServiceTexts.overwritten(wish.name()) : ServiceTexts.checking());
  }

  /** Until the virtual IP answers, pods use the API servers. */
  private static Decision await(ServiceWish wish, ServiceObjects is, Destination endpoints) {
    List<ServiceWrite> writes = new ArrayList<>(keepPort(wish, is));
    if (is.main().to().isEmpty() || is.main().belongsTo(wish.name())) {
      writes.addAll(toApiServers(wish, is, endpoints));
    }
    if (is.bridge().belongsTo(wish.name())) {
      writes.add(new DropBridge());
    }
    return new Decision(writes, ServiceTexts.awaitsAnswer(wish.virtualIp()));
  }

  /** Changes only what this endpoint wrote. */
  private static List<ServiceWrite> handBack(
      ServiceWish wish, ServiceObjects is, Destination endpoints) {
    List<ServiceWrite> writes = new ArrayList<>();
    Slice main = is.main();
    boolean unlabelled = main.owner() == null && is.name(wish.name());
    boolean stranded = main.to().isEmpty() || main.to().equals(wish.virtualIp());
    if (main.belongsTo(wish.name()) || (unlabelled && stranded)) {
      writes.addAll(toApiServers(wish, is, endpoints));
    } else if (unlabelled && hasLeftOverPort(is)) {
      writes.add(correctPort(wish, is));
    } else if (unlabelled && is.keptBy(wish.name())) {
      writes.add(new ForgetPort());
    }
    if (is.bridge().belongsTo(wish.name())) {
      writes.add(new DropBridge());
    }
    return writes;
  }

  private static List<ServiceWrite> toApiServers(
      ServiceWish wish, ServiceObjects is, Destination endpoints) {
    Destination servers = wish.apiServers();
    boolean done = is.main().to().equals(servers) && endpoints.equals(servers);
    return done || servers.isEmpty() ? List.of() : List.of(new Lead(servers, false));
  }

  private static List<ServiceWrite> keepPort(ServiceWish wish, ServiceObjects is) {
    var port = new KeptPort(wish.name(), wish.apiServers().port(), wish.virtualIp().port());
    return is.kept().equals(Optional.of(port)) ? List.of() : List.of(new KeepPort(port));
  }

  private static boolean hasLeftOverPort(ServiceObjects is) {
    return is.kept().filter(kept -> kept.isLeftOver(is.main().to().port())).isPresent();
  }

  /** The addresses stay as the API server wrote them, so it has nothing to undo. */
  private static Lead correctPort(ServiceWish wish, ServiceObjects is) {
    return new Lead(new Destination(is.main().to().addresses(), wish.apiServers().port()), false);
  }
}
