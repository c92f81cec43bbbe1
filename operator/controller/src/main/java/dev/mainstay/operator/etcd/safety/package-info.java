/** Rules that say whether a change to etcd is safe. Each exists once, for all features. */
@NullMarked
package dev.mainstay.operator.etcd.safety;

import org.jspecify.annotations.NullMarked;
