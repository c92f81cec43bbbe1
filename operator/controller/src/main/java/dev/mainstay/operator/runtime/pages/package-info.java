/** A replica's HTTP server, with its pages and metrics. */
@NullMarked
package dev.mainstay.operator.runtime.pages;

import org.jspecify.annotations.NullMarked;
