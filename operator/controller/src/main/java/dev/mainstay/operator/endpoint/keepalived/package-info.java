/** The provider that lets the package vrrp move the virtual IPs. Pure. */
@NullMarked
package dev.mainstay.operator.endpoint.keepalived;

import org.jspecify.annotations.NullMarked;
