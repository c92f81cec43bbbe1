/** Runs the reconcilers while this replica leads. */
@NullMarked
package dev.mainstay.operator.runtime.reconcile;

import org.jspecify.annotations.NullMarked;
