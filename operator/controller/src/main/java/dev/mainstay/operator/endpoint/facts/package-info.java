/**
 * Data that one reconcile uses: a snapshot of the current state, and data kept from earlier
 * reconciles. Pure.
 */
@NullMarked
package dev.mainstay.operator.endpoint.facts;

import org.jspecify.annotations.NullMarked;
