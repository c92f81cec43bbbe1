/** Decides which nodes may hold which address by VRRP, and with which numbers. Pure. */
@NullMarked
package dev.mainstay.operator.vrrp.plan;

import org.jspecify.annotations.NullMarked;
