/** The leader election, and the status while nobody leads. */
@NullMarked
package dev.mainstay.operator.runtime.election;

import org.jspecify.annotations.NullMarked;
