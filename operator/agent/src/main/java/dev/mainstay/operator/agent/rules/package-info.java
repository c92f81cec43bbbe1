/** The configuration of the node, as the agent reads it. */
@NullMarked
package dev.mainstay.operator.agent.rules;

import org.jspecify.annotations.NullMarked;
