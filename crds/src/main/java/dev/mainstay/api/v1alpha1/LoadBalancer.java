package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/**
 * How HAProxy distributes connections. The constructor replaces 0 by the default; the schema never
 * accepts a 0.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LoadBalancer(
    @Default("LeastConnections")
        @JsonPropertyDescription(
            "LeastConnections evens out the long watches that make up most of the load;"
                + " RoundRobin counts new connections only. PreferLocal uses the holder's own API"
                + " server while that is healthy, and otherwise works like LeastConnections.")
        Algorithm algorithm,
    @Default("8000")
        @Min(100)
        @Max(100_000)
        @JsonPropertyDescription(
            "Maximum number of client connections for each HAProxy process; two run on each"
                + " node. If the container's open file limit is too low, the process lowers the"
                + " maximum and logs that.")
        int maxConnections,
    @Default("{\"connectMillis\": 500}") @JsonPropertyDescription("Timeouts of a connection.")
        Timeouts timeouts,
    // No default: an API server with the CRD of an older release refuses an apply with this field.
    @JsonPropertyDescription(
            "Whether the nodes refuse new connections from other machines and from pods to the port"
                + " to which they redirect spec.port: 9440 for the first endpoint. Otherwise that"
                + " port also leads to the API, past firewall rules for spec.port. No effect"
                + " unless spec.port is the API servers' port. Defaults to true.")
        @Nullable Boolean closeRedirectPort,
    @JsonPropertyDescription(
            "Whether HAProxy logs each new connection with the client's address and the API server"
                + " that gets it. The audit log has only the address of HAProxy's node. Defaults"
                + " to false.")
        @Nullable Boolean logConnections) {
  static final LoadBalancer DEFAULT =
      new LoadBalancer(Algorithm.LeastConnections, 8000, Timeouts.DEFAULT, null, null);

  public LoadBalancer {
    algorithm = algorithm == null ? Algorithm.LeastConnections : algorithm;
    maxConnections = maxConnections == 0 ? 8000 : maxConnections;
    timeouts = timeouts == null ? Timeouts.DEFAULT : timeouts;
  }

  /** With the default. The field itself stays absent, so that an older CRD accepts the object. */
  public boolean closesRedirectPort() {
    return closeRedirectPort == null || closeRedirectPort;
  }

  /** The same for {@code logConnections}. */
  public boolean logsConnections() {
    return logConnections != null && logConnections;
  }

  /** How HAProxy chooses the API server for a new connection. */
  public enum Algorithm {
    LeastConnections,
    RoundRobin,
    PreferLocal
  }

  /** Time limits for the three phases of a connection. */
  public record Timeouts(
      @Default("500")
          @Min(250)
          @Max(10_000)
          @JsonPropertyDescription(
              "Milliseconds that an API server may take to accept a connection before another is"
                  + " tried. Also limits the TLS handshake of a health check.")
          int connectMillis,
      @Default("3600")
          @Min(60)
          @Max(604_800)
          @JsonPropertyDescription(
              "Seconds without traffic in either direction after which a connection is"
                  + " closed. Kubernetes clients send a keepalive every 30 s.")
          int idleSeconds,
      @Default("5")
          @Min(1)
          @Max(300)
          @JsonPropertyDescription(
              "Seconds that HAProxy waits for the client of a half-closed connection; without a limit"
                  + " such connections use up maxConnections.")
          int closeSeconds) {
    static final Timeouts DEFAULT = new Timeouts(500, 3600, 5);

    public Timeouts {
      connectMillis = connectMillis == 0 ? 500 : connectMillis;
      idleSeconds = idleSeconds == 0 ? 3600 : idleSeconds;
      closeSeconds = closeSeconds == 0 ? 5 : closeSeconds;
    }
  }
}
