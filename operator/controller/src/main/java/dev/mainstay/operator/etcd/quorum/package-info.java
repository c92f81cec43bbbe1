/** Decides about the state of an etcd cluster from rounds of answers. Pure: no clock and no I/O. */
@NullMarked
package dev.mainstay.operator.etcd.quorum;

import org.jspecify.annotations.NullMarked;
