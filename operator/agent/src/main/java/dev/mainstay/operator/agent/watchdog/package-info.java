/** Watches keepalived and kube-vip, and takes the addresses from one that has failed. */
@NullMarked
package dev.mainstay.operator.agent.watchdog;

import org.jspecify.annotations.NullMarked;
