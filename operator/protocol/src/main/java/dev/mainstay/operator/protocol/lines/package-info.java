/** The form of the pages and files that operator, agents and HAProxy exchange. */
@NullMarked
package dev.mainstay.operator.protocol.lines;

import org.jspecify.annotations.NullMarked;
