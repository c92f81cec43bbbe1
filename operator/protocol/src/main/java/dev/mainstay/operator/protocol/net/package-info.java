/** Addresses, prefixes and ports. */
@NullMarked
package dev.mainstay.operator.protocol.net;

import org.jspecify.annotations.NullMarked;
