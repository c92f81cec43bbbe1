package dev.mainstay.e2e.lab;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The address families of a lab cluster's nodes, pods and Services. */
public enum Families {
  IPV4,
  DUAL_STACK,
  /** The nodes' interface has no IPv4 address. Only 127.0.0.1 is left, as on a real machine. */
  IPV6;

  /** Returns the value with this {@link #word}. */
  public static Optional<Families> named(String word) {
    return Stream.of(values()).filter(families -> families.word().equals(word)).findFirst();
  }

  /** Returns the name on the command line, for example {@code dual-stack}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the families in the order in which Kubernetes gets them. */
  public List<Family> all() {
    return switch (this) {
      case IPV4 -> List.of(Family.IPV4);
      case DUAL_STACK -> List.of(Family.IPV4, Family.IPV6);
      case IPV6 -> List.of(Family.IPV6);
    };
  }

  /** Returns the family that etcd and the API servers advertise. */
  public Family first() {
    return all().getFirst();
  }

  public boolean has(Family family) {
    return all().contains(family);
  }

  /** Returns one value for each family, separated by commas. */
  String join(Function<Family, String> value) {
    return all().stream().map(value).collect(Collectors.joining(","));
  }
}
