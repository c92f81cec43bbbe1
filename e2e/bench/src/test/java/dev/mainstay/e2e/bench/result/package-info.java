@NullMarked
package dev.mainstay.e2e.bench.result;

import org.jspecify.annotations.NullMarked;
