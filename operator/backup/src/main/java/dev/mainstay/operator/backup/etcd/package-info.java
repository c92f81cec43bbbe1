/** Runs etcd's own programs, each with a time limit. */
@NullMarked
package dev.mainstay.operator.backup.etcd;

import org.jspecify.annotations.NullMarked;
