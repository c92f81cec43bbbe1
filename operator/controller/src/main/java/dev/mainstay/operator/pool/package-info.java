/** Serves AddressPools and the Services of type LoadBalancer. */
@NullMarked
package dev.mainstay.operator.pool;

import org.jspecify.annotations.NullMarked;
