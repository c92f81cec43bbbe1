/** The script that rebuilds etcd. Backup pods install it, and the operator serves it. */
@NullMarked
package dev.mainstay.operator.protocol.restore;

import org.jspecify.annotations.NullMarked;
