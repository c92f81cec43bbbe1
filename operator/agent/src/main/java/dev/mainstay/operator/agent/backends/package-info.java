/**
 * Decides which API servers this node's load balancers use. The watches supply evidence to {@link
 * dev.mainstay.operator.agent.backends.ApiServers}, {@code ServerPolicy} decides, and {@code
 * ServerCommands} acts.
 */
@NullMarked
package dev.mainstay.operator.agent.backends;

import org.jspecify.annotations.NullMarked;
