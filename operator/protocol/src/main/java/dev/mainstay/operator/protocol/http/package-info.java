/** How operator and agents ask each other for pages. */
@NullMarked
package dev.mainstay.operator.protocol.http;

import org.jspecify.annotations.NullMarked;
