package dev.mainstay.e2e.lab;

/** An address family, and how the lab's programs spell it. */
public enum Family {
  IPV4("-4", "ip", "10.244.0.0/16", "10.96.0.0/16"),
  IPV6("-6", "ip6", "fd00:10:244::/48", "fd00:10:96::/112");

  private final String ipOption;
  private final String nftName;
  private final String podRange;
  private final String serviceRange;

  Family(String ipOption, String nftName, String podRange, String serviceRange) {
    this.ipOption = ipOption;
    this.nftName = nftName;
    this.podRange = podRange;
    this.serviceRange = serviceRange;
  }

  /** Returns the family of an address. A host name counts as IPv4. */
  public static Family of(String address) {
    return address.contains(":") ? IPV6 : IPV4;
  }

  /** Returns the address as the host of a URL. An IPv6 address gets brackets. */
  public static String host(String address) {
    return of(address) == IPV6 ? "[" + address + "]" : address;
  }

  /** Returns address and port as in a URL, for example {@code [fd00::1]:6443}. */
  public static String hostPort(String address, int port) {
    return host(address) + ":" + port;
  }

  /** Returns the option that selects this family in {@code ip}. */
  public String ipOption() {
    return ipOption;
  }

  /** Returns the name of this family in nftables. */
  public String nftName() {
    return nftName;
  }

  /** Returns the range of all pods. The script {@code lab-network} gives each node a part of it. */
  String podRange() {
    return podRange;
  }

  String serviceRange() {
    return serviceRange;
  }
}
