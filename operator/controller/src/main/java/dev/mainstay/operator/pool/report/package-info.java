/** Writes the status of pools and Services, and their part of the status page. Pure. */
@NullMarked
package dev.mainstay.operator.pool.report;

import org.jspecify.annotations.NullMarked;
