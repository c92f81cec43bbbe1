/**
 * Address pools, Services of type LoadBalancer, their pods and their clients in a lab cluster.
 * Start with {@link dev.mainstay.e2e.services.Pools}.
 */
@NullMarked
package dev.mainstay.e2e.services;

import org.jspecify.annotations.NullMarked;
