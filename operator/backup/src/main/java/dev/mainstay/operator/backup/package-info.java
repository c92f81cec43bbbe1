/** The programs of a backup pod. Their libraries are on no class path of operator or agent. */
@NullMarked
package dev.mainstay.operator.backup;

import org.jspecify.annotations.NullMarked;
