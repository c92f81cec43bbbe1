/** Makes keepalived's instances, its DaemonSet and its ConfigMap from plain records. Pure. */
@NullMarked
package dev.mainstay.operator.vrrp.dataplane;

import org.jspecify.annotations.NullMarked;
