/** Who has a virtual IP, and when this node answers for one that keepalived does not hold. */
@NullMarked
package dev.mainstay.operator.agent.addresses;

import org.jspecify.annotations.NullMarked;
