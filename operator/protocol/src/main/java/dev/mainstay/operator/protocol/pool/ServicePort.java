package dev.mainstay.operator.protocol.pool;

/** A port that answers on an address of a pool. */
public record ServicePort(Protocol protocol, int number) implements Comparable<ServicePort> {
  /** The protocols of a Service. */
  public enum Protocol {
    TCP,
    UDP,
    SCTP
  }

  public ServicePort {
    if (number < 1 || number > 65535) {
      throw new IllegalArgumentException("not a port: " + number);
    }
  }

  /** Reads what {@link #toString} writes. Throws IllegalArgumentException for another text. */
  public static ServicePort of(String text) {
    int slash = text.indexOf('/');
    return new ServicePort(
        Protocol.valueOf(text.substring(slash + 1)),
        Integer.parseInt(text.substring(0, Math.max(slash, 0))));
  }

  @Override
  public int compareTo(ServicePort other) {
    return number != other.number
        ? Integer.compare(number, other.number)
        : protocol.compareTo(other.protocol);
  }

  /** As kubectl shows it: {@code 80/TCP}. */
  @Override
  public String toString() {
    return number + "/" + protocol;
  }
}
