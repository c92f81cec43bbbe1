/** The reconciler of EtcdTopology resources. */
@NullMarked
package dev.mainstay.operator.etcd;

import org.jspecify.annotations.NullMarked;
