/** Decides the next single step from one snapshot. All decisions are pure. */
@NullMarked
package dev.mainstay.operator.endpoint.rollout;

import org.jspecify.annotations.NullMarked;
