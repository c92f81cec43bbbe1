/** A replica's settings and mounted certificates. */
@NullMarked
package dev.mainstay.operator.runtime.config;

import org.jspecify.annotations.NullMarked;
