/**
 * Checks whether the endpoint may be served as its resource asks. Each check returns a verdict.
 * Pure.
 */
@NullMarked
package dev.mainstay.operator.endpoint.gate;

import org.jspecify.annotations.NullMarked;
