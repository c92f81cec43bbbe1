package dev.mainstay.operator.protocol.pool;

import static dev.mainstay.operator.protocol.lines.Lines.pair;

import dev.mainstay.operator.protocol.lines.Lines;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the agent of a pool tells the other agents, so that they can compare themselves with it
 * without the API.
 *
 * @param configHash of the newest configuration that it has taken
 * @param candidates by address that the operator lets it hold
 */
public record PeerReport(String configHash, Map<IpAddress, Candidate> candidates) {
  public static final String PATH = "/peer";

  private static final String FIRST_LINE = "mainstay-pool-peer 1";

  public PeerReport {
    candidates = Map.copyOf(candidates);
  }

  /** {@code ports}: see {@link PeerReport#ports}. */
  public record Candidate(Role role, Set<Impairment> impairments, int ports) {
    public Candidate {
      impairments = Set.copyOf(impairments);
    }
  }

  /** The part of a node in the VRRP of one address. */
  public enum Role {
    HOLDER,
    /** It would take over at once. */
    STANDBY,
    PASSIVE
  }

  /** A checksum of the ports and the traffic policy, which is the same in every process. */
  public static int ports(PoolConfig.Use use) {
    return (use.ports() + " " + use.healthPorts()).hashCode();
  }

  /**
   * Empty if the text is no report. A candidate with a name that only a newer version knows is left
   * out, because it cannot be compared.
   */
  public static Optional<PeerReport> read(String text) {
    try {
      List<Lines.Line> lines = Lines.read(FIRST_LINE, text);
      Map<IpAddress, Candidate> candidates = new HashMap<>();
      Lines.of(lines, "address")
          .forEach(
              line -> candidate(line).ifPresent(one -> candidates.put(line.address("ip"), one)));
      return Optional.of(new PeerReport(Lines.only(lines, "node").text("config"), candidates));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Optional<Candidate> candidate(Lines.Line line) {
    try {
      return Optional.of(
          new Candidate(
              Role.valueOf(line.text("role")),
              Set.copyOf(line.list("impairments", Impairment::valueOf)),
              line.number("ports")));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public String text() {
    var text = new StringBuilder("node").append(pair("config", configHash)).append('\n');
    new TreeMap<>(candidates)
        .forEach(
            (address, one) -> {
              text.append("address").append(pair("ip", address)).append(pair("role", one.role()));
              text.append(pair("impairments", new TreeSet<>(one.impairments())));
              text.append(pair("ports", one.ports())).append('\n');
            });
    return Lines.text(FIRST_LINE, text);
  }
}
