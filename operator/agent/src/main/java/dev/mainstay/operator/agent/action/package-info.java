/** The changes of the node that the agent can decide on, and the commands behind them. */
@NullMarked
package dev.mainstay.operator.agent.action;

import org.jspecify.annotations.NullMarked;
