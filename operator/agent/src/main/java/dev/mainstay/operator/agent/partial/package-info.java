/** Finds out that this node only half works, and makes it leave the virtual IPs to the others. */
@NullMarked
package dev.mainstay.operator.agent.partial;

import org.jspecify.annotations.NullMarked;
