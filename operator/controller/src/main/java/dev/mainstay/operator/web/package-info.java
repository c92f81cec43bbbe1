/** The status page for browsers. */
@NullMarked
package dev.mainstay.operator.web;

import org.jspecify.annotations.NullMarked;
