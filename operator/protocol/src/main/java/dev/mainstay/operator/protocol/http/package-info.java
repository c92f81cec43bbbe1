/** How operator and agents serve pages, and ask each other for them. */
@NullMarked
package dev.mainstay.operator.protocol.http;

import org.jspecify.annotations.NullMarked;
