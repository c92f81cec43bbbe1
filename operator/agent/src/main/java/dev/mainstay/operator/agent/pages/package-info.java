/** The node agent's HTTP pages. */
@NullMarked
package dev.mainstay.operator.agent.pages;

import org.jspecify.annotations.NullMarked;
