/** What an agent tells the operator, and what it learns from it. */
@NullMarked
package dev.mainstay.operator.protocol.report;

import org.jspecify.annotations.NullMarked;
