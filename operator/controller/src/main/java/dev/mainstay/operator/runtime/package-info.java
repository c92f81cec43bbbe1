/** Puts a replica together. Only this package and those below it read clock and environment. */
@NullMarked
package dev.mainstay.operator.runtime;

import org.jspecify.annotations.NullMarked;
