package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.ConditionResult;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds facts that rarely change and take long to query: certificates, DNS names, other owners of
 * an address. It asks in the background, and returns the last answer at once.
 */
public final class BackgroundLookups {
  /** Every second reconcile at rest, so once a minute. */
  private static final Duration AT_REST = Duration.ofSeconds(55);

  /** Shorter interval, used while an endpoint waits for an address to become free. */
  private static final Duration WAITED_FOR = Duration.ofSeconds(5);

  private final Executor threads;
  private final LongSupplier nanos;
  private final Consumer<String> onChange;
  private final CertificateWatch certificates;
  private final Supplier<ComponentHealth> components;
  private final Supplier<Optional<ConditionResult>> tokens;
  private final AddressProbe addresses = new AddressProbe();
  private final Map<String, Asked> byEndpoint = new HashMap<>();

  /**
   * Creates an instance. It queries nothing before {@link #latest} is called.
   *
   * @param threads one virtual thread per task
   * @param nanos monotonic nanoseconds, because a clock that is set back must not delay a question
   * @param onChange gets the name of a resource about which something new was found
   */
  public BackgroundLookups(
      Executor threads,
      LongSupplier nanos,
      CertificateWatch certificates,
      Supplier<ComponentHealth> components,
      Supplier<Optional<ConditionResult>> tokens,
      Consumer<String> onChange) {
    this.certificates = certificates;
    this.components = components;
    this.tokens = tokens;
    this.threads = threads;
    this.nanos = nanos;
    this.onChange = onChange;
  }

  /**
   * The facts to find.
   *
   * @param apiServers address by node name
   * @param names DNS names to resolve
   * @param unused virtual IPs that no host should have yet
   * @param port port on which these virtual IPs are tried
   * @param freePorts ports on which no program of the nodes should listen yet
   */
  public record Question(
      Map<String, IpAddress> apiServers,
      int apiPort,
      Set<String> names,
      Set<IpAddress> unused,
      int port,
      Set<Integer> freePorts) {
    public Question {
      apiServers = Map.copyOf(apiServers);
      names = Set.copyOf(names);
      unused = Set.copyOf(unused);
      freePorts = Set.copyOf(freePorts);
    }
  }

  /**
   * The answers to a {@link Question}.
   *
   * @param certificates by node whose API server answered, the IP addresses in its certificate
   * @param expiries by the same nodes, when that certificate expires
   * @param resolved addresses by name; absent when the name does not resolve
   * @param uses by virtual IP of {@link Question#unused}
   * @param listening by port of {@link Question#freePorts}, a node on which it is in use; empty
   *     text if it is free
   * @param dates of all certificates that this replica knows, also from earlier questions
   * @param components on the nodes of {@link Question#apiServers}
   * @param tokens as {@link TokenWatch#line}
   */
  public record Findings(
      Map<String, Set<IpAddress>> certificates,
      Map<String, Instant> expiries,
      Map<String, Set<IpAddress>> resolved,
      Map<IpAddress, AddressProbe.Use> uses,
      Map<Integer, String> listening,
      CertificateDates dates,
      ComponentHealth components,
      Optional<ConditionResult> tokens) {
    public static final Findings NONE =
        new Findings(
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            CertificateDates.NONE,
            ComponentHealth.NONE,
            Optional.empty());

    public Findings {
      certificates = Map.copyOf(certificates);
      expiries = Map.copyOf(expiries);
      resolved = Map.copyOf(resolved);
      uses = Map.copyOf(uses);
      listening = Map.copyOf(listening);
    }

    Findings with(
        CertificateDates newer, ComponentHealth health, Optional<ConditionResult> accepted) {
      return new Findings(
          certificates, expiries, resolved, uses, listening, newer, health, accepted);
    }
  }

  private record Asked(Question question, @Nullable Long at, boolean running, Findings found) {}

  /**
   * The newest findings; starts a new query in the background if they are old or belong to another
   * question.
   */
  public synchronized Findings latest(String endpoint, Question question) {
    Asked last = byEndpoint.getOrDefault(endpoint, new Asked(question, null, false, Findings.NONE));
    Long at = last.at();
    Duration age = at == null ? AT_REST : Duration.ofNanos(nanos.getAsLong() - at);
    // A slow resolver must not block further questions for ever.
    boolean busy = last.running() && age.compareTo(AT_REST) < 0;
    CertificateDates dates = certificates.dates(question.apiServers().keySet());
    boolean serverIsBack = !dates.silent().containsAll(last.found().dates().silent());
    boolean due =
        !last.question().equals(question)
            || serverIsBack
            || age.compareTo(question.unused().isEmpty() ? AT_REST : WAITED_FOR) >= 0;
    if (due && !busy) {
      byEndpoint.put(endpoint, new Asked(question, nanos.getAsLong(), true, last.found()));
      threads.execute(() -> answered(endpoint, question, ask(question)));
    }
    // The findings may be from the last time that this replica led, before a renewal.
    return last.found()
        .with(dates, components.get().on(question.apiServers().keySet()), tokens.get());
  }

  /**
   * By node, when the certificate of its API server expires. Empty if this replica does not lead.
   */
  public synchronized Map<String, Instant> expiries(String endpoint) {
    Asked last = byEndpoint.get(endpoint);
    return last == null ? Map.of() : last.found().expiries();
  }

  /** Drops the findings for a resource that is gone. */
  public synchronized void forget(String endpoint) {
    byEndpoint.remove(endpoint);
  }

  private void answered(String endpoint, Question question, Findings found) {
    boolean news;
    synchronized (this) {
      Asked before = byEndpoint.get(endpoint);
      if (before == null) {
        return; // the resource was deleted while the query ran
      }
      news = !before.found().equals(found);
      byEndpoint.put(endpoint, new Asked(question, nanos.getAsLong(), false, found));
    }
    if (news) {
      onChange.accept(endpoint);
    }
  }

  private Findings ask(Question question) {
    Map<IpAddress, AddressProbe.Use> uses = new TreeMap<>();
    question.unused().forEach(a -> uses.put(a, addresses.ask(a, question.port())));
    Map<Integer, String> listening = new TreeMap<>();
    question.freePorts().forEach(port -> listening.put(port, ""));
    question
        .apiServers()
        .forEach(
            (node, address) ->
                addresses
                    .listening(address, question.freePorts())
                    .forEach(port -> listening.put(port, node)));
    Map<String, Set<IpAddress>> served = new TreeMap<>();
    Map<String, Instant> expiries = new TreeMap<>();
    certificates
        .read(question.apiServers(), question.apiPort())
        .forEach(
            (node, seen) -> {
              served.put(node, seen.addresses());
              expiries.put(node, seen.certificate().getNotAfter().toInstant());
            });
    Map<String, Set<IpAddress>> resolved = new TreeMap<>();
    question.names().forEach(name -> resolved.put(name, resolve(name)));
    resolved.values().removeIf(Set::isEmpty);
    return new Findings(
        served,
        expiries,
        resolved,
        uses,
        listening,
        certificates.dates(question.apiServers().keySet()),
        ComponentHealth.NONE,
        Optional.empty());
  }

  /** Empty if the name does not resolve. */
  static Set<IpAddress> resolve(String name) {
    try {
      return Arrays.stream(InetAddress.getAllByName(name))
          .map(found -> IpAddress.of(found.getAddress()))
          .collect(Collectors.toUnmodifiableSet());
    } catch (UnknownHostException e) {
      return Set.of();
    }
  }
}
