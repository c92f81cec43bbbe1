/** The PodDisruptionBudgets and pods that hold a drain back, and the requests that manage them. */
@NullMarked
package dev.mainstay.operator.etcd.guard;

import org.jspecify.annotations.NullMarked;
