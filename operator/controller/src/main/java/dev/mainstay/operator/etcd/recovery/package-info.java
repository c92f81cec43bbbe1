/** Plans how people can restore a lost quorum. It never executes the steps. Pure. */
@NullMarked
package dev.mainstay.operator.etcd.recovery;

import org.jspecify.annotations.NullMarked;
