package dev.mainstay.operator.protocol.report;

import static java.util.Objects.requireNonNull;

import dev.mainstay.operator.protocol.net.IpAddress;

/**
 * A node that still runs, but cannot serve clients in one network.
 *
 * @param source that node's own address in the network, from which it sends VRRP
 * @param demoted true if the reporting node speaks of itself, and has taken the lowest priority;
 *     false if this is only its view of a peer, which may be wrong
 * @param evidence a clause that follows the node's name, such as "answers ARP, but no TCP
 *     handshake". It has no figure that changes while the fault lasts
 */
public record PartialFailure(IpAddress source, boolean demoted, String evidence) {
  public PartialFailure {
    requireNonNull(source, "source");
    requireNonNull(evidence, "evidence");
  }
}
