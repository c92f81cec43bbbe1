package dev.mainstay.operator.endpoint.service;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Where an Endpoints object or an EndpointSlice sends clients.
 *
 * @param addresses sorted, so that equal sets are equal lists
 * @param port 0 if the object names none
 */
public record Destination(List<IpAddress> addresses, int port) {
  /** The object is missing or empty. */
  public static final Destination NONE = new Destination(List.of(), 0);

  public Destination {
    addresses = addresses.stream().sorted().distinct().toList();
  }

  /** Whether a client gets nowhere. */
  public boolean isEmpty() {
    return addresses.isEmpty() || port == 0;
  }

  /** For messages. */
  public String text() {
    return isEmpty()
        ? "no address"
        : addresses.stream().map(a -> a.withPort(port)).collect(Collectors.joining(", "));
  }
}
