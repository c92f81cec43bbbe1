/** Sockets that the JDK does not have, opened through the C library. */
@NullMarked
package dev.mainstay.operator.agent.kernel;

import org.jspecify.annotations.NullMarked;
