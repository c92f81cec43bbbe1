package dev.mainstay.operator.pool.cluster;

import dev.mainstay.operator.protocol.http.ConnectionPool;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolReport;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the agents of the pools for their reports. Safe for concurrent use. */
public final class Agents {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ConnectionPool connections;
  private final Supplier<String> token;
  private final Executor threads;

  /** {@code token}: that the agents require. */
  public Agents(Supplier<String> token, Executor threads, LongSupplier nanos) {
    this.connections = new ConnectionPool(nanos);
    this.token = token;
    this.threads = threads;
  }

  /** The agent of one pool on one node. */
  public record Agent(String node, IpAddress address, int port) {}

  /**
   * Asks all at the same time, for at most a second. Those that give no report are left out.
   *
   * @param hashes of the stored configurations, by which an agent notices that it is behind
   */
  public Map<Agent, PoolReport> ask(Collection<Agent> agents, Map<Agent, String> hashes) {
    Map<Agent, PoolReport> reports = new ConcurrentHashMap<>();
    CompletableFuture.allOf(
            agents.stream()
                .map(
                    agent ->
                        CompletableFuture.runAsync(
                            () ->
                                ask(agent, hashes.get(agent))
                                    .ifPresent(report -> reports.put(agent, report)),
                            threads))
                .toArray(CompletableFuture[]::new))
        .join();
    return reports;
  }

  private Optional<PoolReport> ask(Agent agent, @Nullable String hash) {
    String path = hash == null ? "/status" : "/status?" + PoolReport.CONFIG_QUERY + hash;
    String header = "Authorization: Bearer " + token.get().lines().findFirst().orElse("") + "\r\n";
    try {
      return connections
          .page(agent.address().socket(agent.port()), path, header, TIMEOUT)
          .map(PoolReport::read)
          .filter(report -> report.node().equals(agent.node()));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // another program has the port
    }
  }
}
