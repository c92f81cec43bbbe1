package dev.mainstay.operator.agent.kernel;

/**
 * How an address is added.
 *
 * @param label of an IPv4 address; empty text for none
 * @param prefixRoute whether the kernel also adds a route to the address's subnet
 * @param seconds after which the kernel removes the address, or {@link #FOREVER}
 */
public record AddressOptions(String label, boolean prefixRoute, int seconds) {
  public static final int FOREVER = -1;
  public static final AddressOptions PLAIN = labelled("");
  public static final AddressOptions NO_PREFIX_ROUTE = new AddressOptions("", false, FOREVER);

  public static AddressOptions labelled(String label) {
    return new AddressOptions(label, true, FOREVER);
  }

  public static AddressOptions lasting(int seconds) {
    return new AddressOptions("", true, seconds);
  }
}
