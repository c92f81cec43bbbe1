package dev.mainstay.operator.vrrp.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * An address that the nodes should hold.
 *
 * @param index its place in the list of the resource, for messages
 * @param iface null to let {@link Placement} find one
 * @param preferredNode gets the highest priority
 */
public record VirtualAddress(
    int index, IpAddress address, @Nullable String iface, @Nullable String preferredNode) {}
