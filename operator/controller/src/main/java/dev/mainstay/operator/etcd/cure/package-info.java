/** Decides the steps that end the alarm NOSPACE, and which replica takes them. */
@NullMarked
package dev.mainstay.operator.etcd.cure;

import org.jspecify.annotations.NullMarked;
