/**
 * Decides which nodes may hold which address, and with which priority. Pure functions of spec and
 * facts.
 */
@NullMarked
package dev.mainstay.operator.endpoint.plan;

import org.jspecify.annotations.NullMarked;
