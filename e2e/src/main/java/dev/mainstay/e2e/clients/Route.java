package dev.mainstay.e2e.clients;

/** Where a client runs, and how it reaches the API. */
public enum Route {
  /** From the node's own network to the virtual IP. */
  HOST,
  /** From a pod's network to the virtual IP. The node masquerades the connection. */
  POD,
  /** From a pod's network to the Service {@code kubernetes}, which must have IPv4. */
  SERVICE
}
