/** Tests the list of parts of {@code make e2e-all} and its script. They need no cluster. */
@NullMarked
package dev.mainstay.e2e.parts;

import org.jspecify.annotations.NullMarked;
