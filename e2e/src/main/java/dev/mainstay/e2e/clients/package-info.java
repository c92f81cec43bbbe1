/**
 * Clients that keep one connection to the API open, as the programs of a cluster do. Start with
 * {@link dev.mainstay.e2e.clients.RealClients}.
 */
@NullMarked
package dev.mainstay.e2e.clients;

import org.jspecify.annotations.NullMarked;
