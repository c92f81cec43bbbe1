/** Runs Kubernetes' own tests for load balancers against Mainstay. */
@NullMarked
package dev.mainstay.e2e.upstream;

import org.jspecify.annotations.NullMarked;
