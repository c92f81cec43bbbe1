package dev.mainstay.operator.etcd.client;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/**
 * Converts between URLs and hosts. A host is a text, because members, endpoints and Nodes may have
 * a name in place of an address. An IPv6 address has brackets only inside a URL.
 */
public final class Urls {
  /** The hosts by which a machine reaches itself, IPv4 first. */
  public static final List<String> LOOPBACK = List.of("127.0.0.1", "::1");

  private Urls() {}

  /** Empty if no URL can have this host. */
  public static Optional<URI> of(String scheme, String host, int port) {
    try {
      return Optional.of(new URI(scheme, null, host, port, null, null, null))
          .filter(url -> url.getHost() != null);
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /** For a URL that has a host. */
  public static String host(URI url) {
    return bare(url.getHost());
  }

  /** Empty if the URL is malformed or has no host. */
  public static Optional<String> host(String url) {
    try {
      return Optional.ofNullable(new URI(url).getHost()).map(Urls::bare);
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /** Hosts are compared as texts, so an address gets its canonical spelling. */
  public static String bare(String host) {
    String bare = host.replaceAll("[\\[\\]]", "");
    return IpAddress.parse(bare).map(IpAddress::toString).orElse(bare);
  }
}
