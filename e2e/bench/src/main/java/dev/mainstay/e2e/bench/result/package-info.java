/** The measured figures, the files that keep them, and the page {@code docs/benchmarks.md}. */
@NullMarked
package dev.mainstay.e2e.bench.result;

import org.jspecify.annotations.NullMarked;
