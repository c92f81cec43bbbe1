package dev.mainstay.e2e.bench.result;

/** Explains the method of measuring, for the console and for the page. */
public final class Method {
  public static final String TEXT =
      """
      The cluster has three kubeadm nodes with stacked etcd. They are containers on one bridge. Each run begins and ends
      with a healthy cluster, and the fault hits the node that has the virtual IP.

      - A **probe** outside the cluster, on the same layer 2, opens a new TLS connection to the virtual IP every 20 ms and
        requests `/version`. It does not wait for earlier requests. The timeout is 1 s for node-kill and keepalived-kill,
        and 5 s otherwise.
      - The time of a run is its longest **outage**, from the start of the first failed request to the start of the next
        good one. It is 0 if nothing failed.
      - **Disturbed** is the time from the first failed request to the first good one after the last failure. It is longer
        than the outage if good and failed requests alternate.
      - **In flight** are the failed requests that began before the probe's ARP table changed to the new holder.
      - **Reported** is the outage that Mainstay measures with its own probes and writes into its status.
      - A profile only sets VRRP's timers, so Fast has rows only where they matter. A rollout replaces the six pods of
        HAProxy. An upgrade replaces all nine pods and moves the address once.
      """;

  private Method() {}
}
