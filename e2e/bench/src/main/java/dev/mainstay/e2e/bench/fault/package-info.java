/** What the bench does to the node that holds the virtual IP. */
@NullMarked
package dev.mainstay.e2e.bench.fault;

import org.jspecify.annotations.NullMarked;
