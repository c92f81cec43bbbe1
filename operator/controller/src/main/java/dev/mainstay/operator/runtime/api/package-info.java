/** Finds an API server, and keeps what every replica needs from it. */
@NullMarked
package dev.mainstay.operator.runtime.api;

import org.jspecify.annotations.NullMarked;
