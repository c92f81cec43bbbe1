package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.endpoint.observe.CertificateReader.Seen;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.CertificateDate;
import dev.mainstay.operator.status.CertificateDate.Kind;
import dev.mainstay.operator.status.CertificateDates;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows when the certificates expire, on every replica and without the API. It remembers what a
 * silent API server showed last, because one with expired certificates does not start again.
 */
public final class CertificateWatch {
  /**
   * Longer than the interval of {@link BackgroundLookups}, so that the leader does not ask twice.
   */
  private static final Duration AT_REST = Duration.ofSeconds(90);

  /** Somebody is renewing or restarting, and waits for the page to confirm it. */
  private static final Duration WAITED_FOR = Duration.ofSeconds(10);

  private final Function<List<X509Certificate>, List<CertificateDate>> files;
  private final LongSupplier nanos;
  private final Map<String, Observation> byNode = new HashMap<>();
  private List<CertificateDate> inFiles = List.of();
  private @Nullable Long filesReadAt;
  private volatile int port;
  private volatile boolean renewalExpected;
  private boolean outdated;
  private long reads;

  private record Observation(long at, boolean answered, @Nullable Seen shown) {}

  /**
   * Reads nothing yet.
   *
   * @param port of the API servers, until this replica leads and learns it from the cluster
   * @param files gets the API servers' certificates, and reads the dates of this replica's files
   * @param nanos monotonic nanoseconds
   */
  public CertificateWatch(
      int port, Function<List<X509Certificate>, List<CertificateDate>> files, LongSupplier nanos) {
    this.port = port;
    this.files = files;
    this.nanos = nanos;
  }

  /** Reads what was not read lately. {@code apiServers}: those of all endpoints, by node. */
  public void refresh(Map<String, IpAddress> apiServers, Instant now) {
    Map<String, IpAddress> due = new HashMap<>(apiServers);
    synchronized (this) {
      boolean expired = dates(apiServers.keySet()).dates().stream().anyMatch(d -> d.expired(now));
      Duration usual = expired || renewalExpected ? WAITED_FOR : AT_REST;
      Duration interval = outdated ? Duration.ZERO : usual;
      outdated = false;
      // The leader reads a new node before the status lists it, so a recent one stays.
      byNode
          .entrySet()
          .removeIf(
              e -> !apiServers.containsKey(e.getKey()) && !within(AT_REST, e.getValue().at()));
      byNode.forEach(
          (node, observation) -> {
            if (within(observation.answered() ? interval : WAITED_FOR, observation.at())) {
              due.remove(node);
            }
          });
      if (due.isEmpty() && within(interval, filesReadAt)) {
        return;
      }
    }
    remember(due.keySet(), CertificateReader.read(due, port));
  }

  /** Reads now. The result has the nodes that answered. */
  Map<String, Seen> read(Map<String, IpAddress> apiServers, int apiPort) {
    port = apiPort;
    Map<String, Seen> answers = CertificateReader.read(apiServers, apiPort);
    remember(apiServers.keySet(), answers);
    return answers;
  }

  /** The dates of these nodes' API servers, and then those of this replica's files. */
  public synchronized CertificateDates dates(Collection<String> nodes) {
    List<CertificateDate> dates = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    for (String node : new TreeSet<>(nodes)) {
      Observation observation = byNode.get(node);
      if (observation != null && observation.shown() != null) {
        dates.add(CertificateDate.of(Kind.API_SERVER, node, observation.shown().certificate()));
      }
      if (observation != null && !observation.answered()) {
        silent.add(node);
      }
    }
    dates.addAll(inFiles);
    return new CertificateDates(dates, silent);
  }

  /** By node, also for servers that are silent now. */
  synchronized Map<String, Seen> lastShown() {
    Map<String, Seen> shown = new HashMap<>();
    byNode.forEach(
        (node, observation) -> {
          if (observation.shown() != null) {
            shown.put(node, observation.shown());
          }
        });
    return shown;
  }

  /** How often certificates were read. */
  synchronized long reads() {
    return reads;
  }

  /** While this is true, the certificates are read more often. */
  void expectRenewal(boolean expected) {
    renewalExpected = expected;
  }

  /**
   * The next {@link #refresh} reads all that answer, unless this replica knows of a flaw itself.
   */
  public synchronized void leaderHasFoundAFlaw() {
    outdated = !renewalExpected;
  }

  private synchronized void remember(Collection<String> asked, Map<String, Seen> answers) {
    long now = nanos.getAsLong();
    for (String node : asked) {
      Seen answer = answers.get(node);
      Observation before = byNode.get(node);
      byNode.put(
          node,
          answer == null
              ? new Observation(now, false, before == null ? null : before.shown())
              : new Observation(now, true, answer));
    }
    inFiles = files.apply(lastShown().values().stream().map(Seen::certificate).toList());
    filesReadAt = now;
    reads++;
  }

  private boolean within(Duration interval, @Nullable Long since) {
    return since != null && nanos.getAsLong() - since < interval.toNanos();
  }
}
