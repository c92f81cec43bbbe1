/** Moves the virtual IPs between the nodes: keepalived, its configuration and its pods. Pure. */
@NullMarked
package dev.mainstay.operator.endpoint.keepalived;

import org.jspecify.annotations.NullMarked;
