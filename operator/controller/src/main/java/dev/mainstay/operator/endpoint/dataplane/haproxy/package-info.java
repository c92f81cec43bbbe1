/** The two load balancers of every node. Pure. */
@NullMarked
package dev.mainstay.operator.endpoint.dataplane.haproxy;

import org.jspecify.annotations.NullMarked;
