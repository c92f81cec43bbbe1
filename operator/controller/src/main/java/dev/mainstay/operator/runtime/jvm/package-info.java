/** Looks after the JVM's heap and class cache. */
@NullMarked
package dev.mainstay.operator.runtime.jvm;

import org.jspecify.annotations.NullMarked;
