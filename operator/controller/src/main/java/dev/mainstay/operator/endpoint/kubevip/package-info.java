/** The provider KubeVip: kube-vip moves the virtual IPs between the nodes by Leases. Pure. */
@NullMarked
package dev.mainstay.operator.endpoint.kubevip;

import org.jspecify.annotations.NullMarked;
