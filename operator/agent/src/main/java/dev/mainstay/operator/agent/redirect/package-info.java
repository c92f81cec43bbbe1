/** Sends the API servers' port of the virtual IPs to the load balancers. */
@NullMarked
package dev.mainstay.operator.agent.redirect;

import org.jspecify.annotations.NullMarked;
