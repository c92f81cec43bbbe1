/** Sends repairs to etcd, and records their results. */
@NullMarked
package dev.mainstay.operator.etcd.repair.io;

import org.jspecify.annotations.NullMarked;
