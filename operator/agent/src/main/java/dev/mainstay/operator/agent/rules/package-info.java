/**
 * What the node agent decides. Each rule takes what the agent sees of its node and returns actions;
 * it changes nothing itself.
 */
@NullMarked
package dev.mainstay.operator.agent.rules;

import org.jspecify.annotations.NullMarked;
