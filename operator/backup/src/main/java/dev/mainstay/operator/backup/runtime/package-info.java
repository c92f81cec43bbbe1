/** The entry point of a backup pod. Only this package reads the environment and the clock. */
@NullMarked
package dev.mainstay.operator.backup.runtime;

import org.jspecify.annotations.NullMarked;
