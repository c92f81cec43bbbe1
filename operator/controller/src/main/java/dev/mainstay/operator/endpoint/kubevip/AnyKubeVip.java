package dev.mainstay.operator.endpoint.kubevip;

import dev.mainstay.operator.endpoint.rollout.Provider;

/** What kube-vip with Leases and kube-vip with BGP have in common. */
interface AnyKubeVip extends Provider {
  @Override
  default String name() {
    return "kube-vip";
  }

  @Override
  default String cause() {
    return "KubeVip";
  }

  @Override
  default boolean getsLeasesBack() {
    return true;
  }
}
