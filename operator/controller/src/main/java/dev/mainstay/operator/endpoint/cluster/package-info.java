/** Reads from the Kubernetes API and writes to it. No other package of the endpoint does. */
@NullMarked
package dev.mainstay.operator.endpoint.cluster;

import org.jspecify.annotations.NullMarked;
