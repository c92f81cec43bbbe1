/** Manages the guard's budgets and pods, and moves etcd's leadership for a drain. */
@NullMarked
package dev.mainstay.operator.etcd.drain.io;

import org.jspecify.annotations.NullMarked;
