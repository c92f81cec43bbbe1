/** Runs a prober for each EtcdTopology in every replica, also without the Kubernetes API. */
@NullMarked
package dev.mainstay.operator.etcd.monitor;

import org.jspecify.annotations.NullMarked;
