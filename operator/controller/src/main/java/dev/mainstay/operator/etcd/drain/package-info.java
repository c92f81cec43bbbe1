/** Decides which drain of a control-plane node may end, and what has to happen before. Pure. */
@NullMarked
package dev.mainstay.operator.etcd.drain;

import org.jspecify.annotations.NullMarked;
