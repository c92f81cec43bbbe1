/** Random faults under load, and the checks of {@code make chaos}. */
@NullMarked
package dev.mainstay.e2e.chaos;

import org.jspecify.annotations.NullMarked;
