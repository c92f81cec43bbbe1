/** The client for etcd. It keeps one connection for each member. */
@NullMarked
package dev.mainstay.operator.etcd.client;

import org.jspecify.annotations.NullMarked;
