/** Reads and writes the objects of the pools, and asks their agents. */
@NullMarked
package dev.mainstay.operator.pool.cluster;

import org.jspecify.annotations.NullMarked;
