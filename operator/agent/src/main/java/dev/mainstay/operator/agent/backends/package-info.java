/** Ends the load balancers' connections to API servers that cannot serve. */
@NullMarked
package dev.mainstay.operator.agent.backends;

import org.jspecify.annotations.NullMarked;
