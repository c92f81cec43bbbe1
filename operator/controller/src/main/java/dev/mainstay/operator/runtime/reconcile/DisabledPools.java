package dev.mainstay.operator.runtime.reconcile;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.operator.kube.StaleStatusReporter;
import dev.mainstay.operator.status.PoolReason;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** Tells on each AddressPool that the chart has pools turned off. */
record DisabledPools(StaleStatusReporter reporter) {
  private static final String MESSAGE =
      "Address pools are turned off, so this pool assigns no address, and its pods are not"
          + " updated. Set the chart's value addressPools.enabled to true, or delete the pool.";

  void report() {
    try {
      for (AddressPool pool : reporter.client().resources(AddressPool.class).list().getItems()) {
        reporter.stalled(pool, PoolReason.POOLS_DISABLED, MESSAGE);
      }
    } catch (KubernetesClientException e) {
      // Those who manage CRDs or RBAC themselves need neither for a feature that is off.
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND
          && e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
    }
  }
}
