/** The bearer token for reading the status of a node or a replica. */
@NullMarked
package dev.mainstay.operator.token;

import org.jspecify.annotations.NullMarked;
