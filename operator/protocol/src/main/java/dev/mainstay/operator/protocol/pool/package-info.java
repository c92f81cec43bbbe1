/** What the operator and the agents of an AddressPool exchange. */
@NullMarked
package dev.mainstay.operator.protocol.pool;

import org.jspecify.annotations.NullMarked;
