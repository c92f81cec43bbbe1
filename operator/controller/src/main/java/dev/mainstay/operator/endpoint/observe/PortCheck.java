package dev.mainstay.operator.endpoint.observe;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * What one replica found on the port that clients use on a virtual IP.
 *
 * @param local whether the replica's own node has the address, so that no network was in between
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PortCheck(int port, Result result, boolean local) {

  public PortCheck {
    requireNonNull(result, "result");
  }

  /** How far a connection got. */
  public enum Result {
    /** There were too few attempts to tell. */
    PENDING,
    /** The TLS handshake was completed. HAProxy passes TLS through, so an API server did that. */
    OPEN,
    /** The attempt to connect got no answer. */
    DROPPED,
    REFUSED,
    /** The connection was accepted, but the handshake failed. */
    NO_HANDSHAKE;

    public boolean failed() {
      return this != PENDING && this != OPEN;
    }
  }
}
