/** Decides which repairs of etcd are recommended, and which the operator carries out. Pure. */
@NullMarked
package dev.mainstay.operator.etcd.repair;

import org.jspecify.annotations.NullMarked;
