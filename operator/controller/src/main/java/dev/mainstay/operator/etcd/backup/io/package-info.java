/** Starts, reads and deletes backup pods. */
@NullMarked
package dev.mainstay.operator.etcd.backup.io;

import org.jspecify.annotations.NullMarked;
