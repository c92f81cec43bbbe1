/** Gives the agent of a pool its environment. */
@NullMarked
package dev.mainstay.operator.agent.pool.runtime;

import org.jspecify.annotations.NullMarked;
