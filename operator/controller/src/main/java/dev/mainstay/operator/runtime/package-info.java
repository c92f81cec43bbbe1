/**
 * The process: settings, API sessions, leader election and HTTP pages. Only this package reads the
 * clock and the environment.
 */
@NullMarked
package dev.mainstay.operator.runtime;

import org.jspecify.annotations.NullMarked;
