/** Conditions, reasons and verdicts of both kinds. Pure. */
@NullMarked
package dev.mainstay.operator.status;

import org.jspecify.annotations.NullMarked;
