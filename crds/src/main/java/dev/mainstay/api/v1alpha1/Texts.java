package dev.mainstay.api.v1alpha1;

/** Parts of rules and descriptions that several fields share. */
final class Texts {
  static final String HELD_BACK = " A change is not applied while an address is served.";

  /**
   * Limit of an address field. The API server runs no rule on an object with a text that is too
   * long, so there has to be room for a name or a URL: only a rule can say what is wrong with them.
   */
  static final int TYPED_ADDRESS = 253;

  /** CEL that explains the usual mistakes in {@code self.address}. The last case must follow. */
  static final String ADDRESS_MISTAKES =
      "self.address.contains('://') ? 'write an IP address and not a URL.'"
          + " : self.address.matches(':.*:') ? 'IPv6 is not supported.'"
          + " : self.address.matches('^[0-9.]+ */') ? 'write it with no prefix length.'"
          + " : self.address.matches('^[0-9.]+:') ? 'write it with no port.'"
          + " : self.address.matches('[A-Za-z]') ? 'write an IP address and not a name.'"
          + " : self.address.matches('[^0-9.]') ? 'write one address in each entry, with only"
          + " digits and dots.'"
          + " : self.address.matches('(^|[.])0[0-9]') ? 'write it with no leading zeros.' : ";

  /** The same for a text that looks like an IPv6 address. The other cases must follow. */
  static final String IPV6_MISTAKES =
      "self.address.matches(':.*:') && !self.address.contains('://') ? ("
          + "self.address.contains('[') ? 'write it with no brackets and no port.'"
          + " : self.address.matches('(?i)^fe[89ab].:') ? 'it is link-local. Choose a global or unique"
          + " local address of the subnet of the nodes, with no zone.'"
          + " : self.address.contains('%') ? 'write it with no zone. The field interface names the"
          + " interface.'"
          + " : self.address.contains('/') ? 'write it with no prefix length.'"
          + " : self.address.matches('[, ]') ? 'write one address in each entry, with no blanks.'"
          + " : self.address.matches('(?i)^[0:]+:ffff:') ? 'it is IPv4-mapped. Write the IPv4 address"
          + " itself.'"
          + " : self.address.matches('(?i)^ff..:') ? 'it is multicast. Choose a free address of the"
          + " subnet of the nodes.'"
          + " : (self.address.matches('^[0:]+$') ? 'it is unspecified.'"
          + " : self.address.matches('^[0:]+1$') ? 'it is loopback.' : 'it is malformed.')"
          + " + ' Write one such as 2001:db8::100.') : ";

  static final String SECRET_WITH_NAMESPACE =
      "write the name of the Secret alone. It has to be in the namespace of the operator.";

  private Texts() {}
}
