/** Reports the repairs of etcd, whichever replica carries them out. */
@NullMarked
package dev.mainstay.operator.etcd.journal;

import org.jspecify.annotations.NullMarked;
