@NullMarked
package dev.mainstay.e2e.chaos;

import org.jspecify.annotations.NullMarked;
