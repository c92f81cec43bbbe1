/** Flux and a Git server in a lab cluster, and the comparison that Argo CD depends on. */
@NullMarked
package dev.mainstay.e2e.gitops;

import org.jspecify.annotations.NullMarked;
