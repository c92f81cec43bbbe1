/** What backups, drains and repairs each hand to the reconciler. */
@NullMarked
package dev.mainstay.operator.etcd.step;

import org.jspecify.annotations.NullMarked;
