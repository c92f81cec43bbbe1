package dev.mainstay.e2e.bench.result;

/** The kinds of clients that {@code make bench-clients} measures. */
public enum ClientKind {
  HOST_WATCH("watch from the host"),
  POD_WATCH("watch from a pod"),
  QUIET_WATCH("quiet watch"),
  SERVICE_WATCH("watch through the Service `kubernetes`"),
  WRITER("requests on an open connection"),
  KUBE_PROXY("kube-proxy sees a new Service"),
  KUBELET("kubelet starts a new pod"),
  /** In a dual-stack cluster, the clients of the second virtual IP. */
  SECOND_WATCH("watch over IPv6"),
  SECOND_QUIET_WATCH("quiet watch over IPv6"),
  SECOND_NEW_CONNECTIONS("new connections over IPv6"),
  /** The outage probe. */
  NEW_CONNECTIONS("new connections"),
  /** Writes directly to an API server that the fault leaves alone, so it only waits for etcd. */
  DIRECT_WRITER("etcd accepts writes");

  private final String text;

  ClientKind(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }
}
