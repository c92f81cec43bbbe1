/** Collects what the node reports to the operator. */
@NullMarked
package dev.mainstay.operator.agent.report;

import org.jspecify.annotations.NullMarked;
