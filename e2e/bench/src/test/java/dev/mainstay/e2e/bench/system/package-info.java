@NullMarked
package dev.mainstay.e2e.bench.system;

import org.jspecify.annotations.NullMarked;
