/**
 * Recommends actions for etcd, with all reasons against taking them now. It never executes them.
 * Pure.
 */
@NullMarked
package dev.mainstay.operator.etcd.actions;

import org.jspecify.annotations.NullMarked;
