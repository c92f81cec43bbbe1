/** Saves a snapshot, proves it by a restore, and keeps it. */
@NullMarked
package dev.mainstay.operator.backup.take;

import org.jspecify.annotations.NullMarked;
