package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.services.WebService;

/** Gives Services their addresses. One is installed at a time. */
interface Balancer {
  /** Returns when it is ready on its nodes. */
  void install();

  /** Returns the address that {@link #served} asks for. No other balancer uses it. */
  String address();

  /** Makes a Service ask this balancer for {@link #address}. */
  WebService served(WebService service);

  /** Waits until the node has the address, or would take it from the holder. */
  void awaitCandidate(LabNode node);

  /** Ends its pods, if there are any. */
  void remove();
}
