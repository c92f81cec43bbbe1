/** What the processes of operator and agents have in common. */
@NullMarked
package dev.mainstay.operator.protocol.runtime;

import org.jspecify.annotations.NullMarked;
