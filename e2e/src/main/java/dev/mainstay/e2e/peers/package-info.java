/** Other products that hold a virtual IP in a lab cluster. */
@NullMarked
package dev.mainstay.e2e.peers;

import org.jspecify.annotations.NullMarked;
