package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.WebService;
import java.util.List;

/** Gives Services their addresses. One is installed at a time. */
interface Balancer {
  /** Returns when it is ready on its nodes. */
  void install();

  /** Returns the address that {@link #served} asks for. No other balancer uses it. */
  String address();

  /** Makes a Service ask this balancer for {@link #address}. */
  WebService served(WebService service);

  /** Waits until each of the workers that does not answer the client would take the address. */
  void awaitStandby(List<LabNode> workers, ServiceProbe client);

  /** Ends its pods, if there are any. */
  void remove();
}
