/** What to watch, read from an EtcdTopology and the Nodes. */
@NullMarked
package dev.mainstay.operator.etcd.config;

import org.jspecify.annotations.NullMarked;
