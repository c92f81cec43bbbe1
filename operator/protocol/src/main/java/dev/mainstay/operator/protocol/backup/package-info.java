/** What the operator asks of a backup pod, what the pod answers, and where its files are. */
@NullMarked
package dev.mainstay.operator.protocol.backup;

import org.jspecify.annotations.NullMarked;
