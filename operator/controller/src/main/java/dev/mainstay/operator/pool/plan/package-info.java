/** Decides what each pool offers, and what its nodes are told. Pure. */
@NullMarked
package dev.mainstay.operator.pool.plan;

import org.jspecify.annotations.NullMarked;
