package dev.mainstay.e2e.network;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.SecondNetwork;
import dev.mainstay.e2e.support.SharedCluster;
import java.util.function.Predicate;

/** A second network for the nodes, and an endpoint that has an address in each network. */
public record TwoNetworkEndpoint(
    Mainstay mainstay, SecondNetwork second, String name, int port, String first) {

  /** Connects the network. The endpoint does not exist before {@link #apply}. */
  public static TwoNetworkEndpoint connect(Mainstay mainstay, String name, int port) {
    var cluster = mainstay.cluster();
    return new TwoNetworkEndpoint(
        mainstay, cluster.secondNetwork(), name, port, cluster.virtualIp(5));
  }

  /** Creates the endpoint with these further lines in its spec, and waits until it is ready. */
  public void apply(String... spec) {
    mainstay
        .cluster()
        .apply(
            """
            apiVersion: mainstay.dev/v1alpha1
            kind: ControlPlaneEndpoint
            metadata: {name: %s}
            spec:
              port: %d
              deletionPolicy: Delete
              virtualIPs: [{address: %s}, {address: %s}]
              %s
            """
                .formatted(name, port, first, second.virtualIp(), String.join("\n  ", spec)));
    awaitReady("the endpoint is installed", _ -> true);
  }

  public void awaitReady(String what, Predicate<ControlPlaneEndpoint> also) {
    mainstay.awaitEndpoint(
        name,
        what + ", and three nodes are ready",
        SharedCluster.LONG,
        e ->
            also.test(e)
                && Conditions.status(e, "Ready").equals("True")
                && "3/3".equals(e.getStatus().readyNodes()));
  }

  /** Removes the endpoint and the network. */
  public void remove() {
    mainstay.delete(name);
    second.close();
  }
}
