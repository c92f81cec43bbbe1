/** Decides in which order keepalived's pods and configurations change. Pure. */
@NullMarked
package dev.mainstay.operator.vrrp.rollout;

import org.jspecify.annotations.NullMarked;
