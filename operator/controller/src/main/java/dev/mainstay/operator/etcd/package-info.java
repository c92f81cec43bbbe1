/** Watches the etcd clusters of all EtcdTopology resources, and writes status and Events. */
@NullMarked
package dev.mainstay.operator.etcd;

import org.jspecify.annotations.NullMarked;
