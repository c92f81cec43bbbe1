/** Decides which Service gets which address. Pure. */
@NullMarked
package dev.mainstay.operator.pool.assign;

import org.jspecify.annotations.NullMarked;
