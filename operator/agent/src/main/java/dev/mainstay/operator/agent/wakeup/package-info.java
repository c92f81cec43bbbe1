/** Wakes the clients of a former holder, so that they reconnect at once. */
@NullMarked
package dev.mainstay.operator.agent.wakeup;

import org.jspecify.annotations.NullMarked;
