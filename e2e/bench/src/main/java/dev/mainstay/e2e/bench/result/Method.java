package dev.mainstay.e2e.bench.result;

/** Explains the method of measuring, for the console and for the page. */
public final class Method {
  public static final String TEXT =
      """
      Each run begins and ends with a healthy cluster. The fault hits the node with the virtual IP.

      - A **probe** outside the cluster, on the same layer 2, opens a new TLS connection to the virtual IP every 20 ms and
        requests `/version`, without waiting for earlier requests. The timeout is 1 s for node-kill and keepalived-kill,
        and 5 s otherwise.
      - The time of a run is its longest **outage**, from the start of the first failed request to the start of the next
        good one.
      - **Disturbed** is the time from the first failed request to the first good one after the last failure.
      - **In flight** are the failed requests that began before the probe's ARP table changed to the new holder.
      - **Reported** is the outage in Mainstay's status.
      - On a busy machine, the probe may be late by more than %d ms. Where a move is timed, such a run is repeated, and
        kept only after %d attempts.
      - A profile only sets VRRP's timers, so Fast has rows only where they matter. A rollout replaces the six pods of
        HAProxy. An upgrade replaces all nine pods and moves the address once.
      - With ARP, the provider **KubeVip** waits for a Lease. The rows "tuned" shorten it from the default of 15 s to 5 s.
        With **BGP** every node has the address, so only the requests that the router sends to the faulty node fail.
        Read the columns "disturbed" there.
      """
          .formatted(FaultRun.LATE_MILLIS, FaultRun.MOST_ATTEMPTS);

  private Method() {}
}
