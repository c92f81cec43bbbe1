/**
 * Decides when and where etcd is backed up, describes the pod that does it, and turns its result
 * into the status. Pure. No data of etcd passes through the operator.
 */
@NullMarked
package dev.mainstay.operator.etcd.backup;

import org.jspecify.annotations.NullMarked;
