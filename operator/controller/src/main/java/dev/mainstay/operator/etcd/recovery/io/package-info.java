/** Writes the recovery file, and reports the nodes on which that fails. */
@NullMarked
package dev.mainstay.operator.etcd.recovery.io;

import org.jspecify.annotations.NullMarked;
