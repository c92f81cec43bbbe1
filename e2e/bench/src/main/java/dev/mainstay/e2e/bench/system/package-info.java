/** What the bench measures: Mainstay and its competitors, each installed in a lab cluster. */
@NullMarked
package dev.mainstay.e2e.bench.system;

import org.jspecify.annotations.NullMarked;
