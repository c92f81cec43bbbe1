/** Turns the spec and the facts of an endpoint into what should run. Pure. */
@NullMarked
package dev.mainstay.operator.endpoint.plan;

import org.jspecify.annotations.NullMarked;
