/** Checks a new configuration and activates it, and ends the last one of a node that leaves. */
@NullMarked
package dev.mainstay.operator.agent.config;

import org.jspecify.annotations.NullMarked;
