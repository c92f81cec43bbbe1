/** The benchmark of Services of type LoadBalancer, with Mainstay and its peers. */
@NullMarked
package dev.mainstay.e2e.bench.services;

import org.jspecify.annotations.NullMarked;
