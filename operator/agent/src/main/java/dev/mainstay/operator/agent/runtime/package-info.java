/** Start of the node agent, its clock and its settings. */
@NullMarked
package dev.mainstay.operator.agent.runtime;

import org.jspecify.annotations.NullMarked;
