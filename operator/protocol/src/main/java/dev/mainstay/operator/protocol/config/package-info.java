/** The configurations that the operator writes for a node, and the agent reads. */
@NullMarked
package dev.mainstay.operator.protocol.config;

import org.jspecify.annotations.NullMarked;
