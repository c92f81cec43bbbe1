/** Tests the scripts that set up a machine and build the image. They need no Docker. */
@NullMarked
package dev.mainstay.e2e.scripts;

import org.jspecify.annotations.NullMarked;
