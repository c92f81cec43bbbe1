@NullMarked
package dev.mainstay.e2e.upstream;

import org.jspecify.annotations.NullMarked;
