/** How the node agent reads and changes its node: commands, files, sockets. */
@NullMarked
package dev.mainstay.operator.agent.node;

import org.jspecify.annotations.NullMarked;
