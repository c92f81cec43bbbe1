/** The agent of an AddressPool. It decides which addresses keepalived may take on this node. */
@NullMarked
package dev.mainstay.operator.agent.pool;

import org.jspecify.annotations.NullMarked;
