/** Makes the DaemonSet of a pool, and chooses the pod to replace next. Pure. */
@NullMarked
package dev.mainstay.operator.pool.dataplane;

import org.jspecify.annotations.NullMarked;
