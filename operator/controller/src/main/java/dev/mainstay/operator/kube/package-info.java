/** Names, labels and small helpers for the Kubernetes API and for loops, used by both kinds. */
@NullMarked
package dev.mainstay.operator.kube;

import org.jspecify.annotations.NullMarked;
