/** Keeps the virtual IPs reachable while they pass from one program to another. */
@NullMarked
package dev.mainstay.operator.agent.handover;

import org.jspecify.annotations.NullMarked;
