/**
 * Programs that measure Mainstay and its competitors. {@link dev.mainstay.e2e.bench.BenchMain}
 * measures faults, {@link dev.mainstay.e2e.bench.ThroughputMain} the load balancers, {@link
 * dev.mainstay.e2e.bench.EtcdBenchMain} the status of etcd, and {@link
 * dev.mainstay.e2e.bench.IdleMain} the CPU usage at rest.
 */
@NullMarked
package dev.mainstay.e2e.bench;

import org.jspecify.annotations.NullMarked;
