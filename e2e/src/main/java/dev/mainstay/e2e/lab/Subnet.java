package dev.mainstay.e2e.lab;

/**
 * An IPv4 /24, and the IPv6 /64 that belongs to it. That is a unique local network with the same
 * digits: 172.30.1.11 and {@code fd00:172:30:1::11} are the same host.
 *
 * @param prefix the first three bytes, for example {@code 172.30.0}
 */
public record Subnet(String prefix) {

  /** Reads a text such as {@code 172.30.0.0/24}. */
  public static Subnet parse(String cidr) {
    if (!cidr.matches("(\\d{1,3}\\.){3}0/24")) {
      throw new IllegalArgumentException("a lab's subnet is an IPv4 /24, not " + cidr);
    }
    return new Subnet(cidr.substring(0, cidr.length() - ".0/24".length()));
  }

  /** Returns the IPv4 subnet in the usual notation. */
  public String cidr() {
    return prefix + ".0/24";
  }

  /** Returns the subnet of this family in the usual notation. */
  public String cidr(Family family) {
    return family == Family.IPV4 ? cidr() : ipv6Prefix() + "/64";
  }

  /** Returns the address of host 1 to 254 in this family, in its canonical spelling. */
  public String address(Family family, int host) {
    return family == Family.IPV4 ? address(host) : ipv6Prefix() + host;
  }

  /** Returns the IPv6 address of the host that has this IPv4 address. */
  static String ipv6Of(String ipv4) {
    int dot = ipv4.lastIndexOf('.');
    return new Subnet(ipv4.substring(0, dot)).ipv6Prefix() + ipv4.substring(dot + 1);
  }

  private String ipv6Prefix() {
    return ("fd00:" + prefix.replace('.', ':')).replaceFirst("(:0)+$", "") + "::";
  }

  /** Returns the IPv4 address with this last byte. */
  public String address(int host) {
    return prefix + "." + host;
  }

  Subnet next() {
    int dot = prefix.lastIndexOf('.');
    int third = (Integer.parseInt(prefix.substring(dot + 1)) + 1) % 256;
    return new Subnet(prefix.substring(0, dot + 1) + third);
  }
}
