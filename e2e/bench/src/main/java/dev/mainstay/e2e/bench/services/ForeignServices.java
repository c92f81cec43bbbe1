package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.bench.result.ServiceResult.Growth;
import dev.mainstay.e2e.bench.result.ServiceResult.Times;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Measures a new Service among many of type LoadBalancer that get no address from Mainstay. */
record ForeignServices(KubernetesClient api, Costs costs, ServiceChanges changes) {
  /** Throws LabException if the leader restarts. {@code bytes}: of each one's annotation. */
  Times beside(int count, String balancer, int bytes, int runs) {
    String text = "x".repeat(bytes);
    List<Service> all =
        IntStream.range(0, count).mapToObj(i -> service(i, balancer, text)).toList();
    var times = new CompletableFuture<Times>();
    try {
      Growth leader =
          costs.leaderAround(
              () -> {
                all.forEach(service -> api.resource(service).create());
                times.complete(changes.creation(false, runs));
              });
      System.out.println("  the leader: " + leader.text());
      return times.join();
    } finally {
      // One request for all would return them all, and take longer than the client waits.
      all.forEach(service -> api.resource(service).delete());
    }
  }

  private static Service service(int i, String balancer, String text) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName("foreign-" + i)
        // kube-proxy leaves it alone, so that its work on each node does not count.
        .addToLabels("service.kubernetes.io/service-proxy-name", "none")
        .addToAnnotations("mainstay.dev/addresses", text)
        .endMetadata()
        .withNewSpec()
        .withType("LoadBalancer")
        .withLoadBalancerClass(balancer)
        .withAllocateLoadBalancerNodePorts(false)
        .addNewPort()
        .withPort(80)
        .endPort()
        .endSpec()
        .build();
  }
}
