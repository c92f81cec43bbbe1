package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.result.ServiceResult.Churn;
import dev.mainstay.e2e.bench.result.ServiceResult.Times;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.WebService;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures the creation and deletion of Services. It needs no kubectl, whose start would count. */
record ServiceChanges(Mainstay mainstay, MainstayPool pool, KubernetesClient api) {
  private static final int CHURN = 50;
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration PACE = Duration.ofMillis(20);

  /** Describes a Service on port 80. */
  static WebService web(String name, boolean local) {
    WebService service = WebService.named(name).tcp(80);
    return local ? service.local() : service;
  }

  /** Measures the time from the creation of a Service to its first answer. */
  Times creation(boolean local, int runs) {
    // The first watch of this process loads many classes. That must not count.
    api.services()
        .inNamespace("default")
        .withName("kubernetes")
        .waitUntilCondition(Objects::nonNull, LIMIT.toSeconds(), TimeUnit.SECONDS);
    return new Times(
        IntStream.range(0, runs).mapToObj(i -> creationMillis(web("new-" + i, local))).toList(),
        LIMIT.toMillis());
  }

  private long creationMillis(WebService service) {
    pool.awaitHeld(0);
    long start = System.nanoTime();
    long millis = Duration.ofNanos(firstAnswer(awaitAddress(create(service))) - start).toMillis();
    System.out.println("  first answer after " + millis + " ms");
    delete(service);
    return Math.min(millis, LIMIT.toMillis());
  }

  /** Creates and deletes Services, while probes ask two other Services and the API's address. */
  Churn churn() {
    String one = awaitAddress(create(web("stays-cluster", false)));
    String other = awaitAddress(create(web("stays-local", true)));
    pool.awaitHeld(2);
    List<WebService> passing =
        IntStream.range(0, CHURN).mapToObj(i -> web("passing-" + i, i % 2 == 0)).toList();
    // The watches of a node share one record, so all must start before anything happens.
    List<AddressWatch> watches =
        Stream.of(one, other, mainstay.virtualIp())
            .map(a -> AddressWatch.start(mainstay.cluster(), a))
            .toList();
    Instant start = Instant.now();
    try (OutageProbe first = new ServiceProbe(one, 80).outages().patient().start();
        OutageProbe second = new ServiceProbe(other, 80).outages().patient().start();
        OutageProbe third = OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT).patient().start()) {
      List<Service> created = passing.stream().map(this::create).toList();
      created.forEach(service -> new ServiceProbe(awaitAddress(service), 80).awaitAnswer());
      passing.forEach(this::delete);
      pool.awaitHeld(2);
      List<OutageReport> reports = Stream.of(first, second, third).map(OutageProbe::stop).toList();
      reports.forEach(report -> System.out.println("  " + report.summary()));
      List<Long> moves = watches.stream().map(watch -> losses(watch, start)).toList();
      return new Churn(
          moves.get(0) + moves.get(1),
          moves.get(2),
          reports.stream().mapToLong(OutageReport::failed).sum(),
          reports.stream().mapToLong(OutageReport::requests).sum());
    }
  }

  /** Ends the watch, and returns how often a node has lost the address. */
  private static long losses(AddressWatch watch, Instant since) {
    return watch.stop().changes().stream()
        .filter(c -> !c.present() && c.at().isAfter(since))
        .count();
  }

  private Service create(WebService service) {
    return api.resource(Serialization.unmarshal(service.yaml(), Service.class))
        .inNamespace("default")
        .create();
  }

  private void delete(WebService service) {
    api.services().inNamespace("default").withName(service.name()).delete();
  }

  private String awaitAddress(Service service) {
    return api.resource(service)
        .waitUntilCondition(
            s -> s != null && !s.getStatus().getLoadBalancer().getIngress().isEmpty(),
            LIMIT.toSeconds(),
            TimeUnit.SECONDS)
        .getStatus()
        .getLoadBalancer()
        .getIngress()
        .getFirst()
        .getIp();
  }

  /**
   * Returns {@code nanoTime} of the first answer. The requests overlap, because early ones hang.
   */
  private static long firstAnswer(String address) {
    var answered = new CompletableFuture<Long>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Waiting.until(
          address + " answers",
          LIMIT,
          PACE,
          () -> {
            threads.execute(
                () -> {
                  if (!new ServiceProbe(address, 80).get().isEmpty()) {
                    answered.complete(System.nanoTime());
                  }
                });
            return answered.isDone();
          });
    }
    return answered.join();
  }
}
