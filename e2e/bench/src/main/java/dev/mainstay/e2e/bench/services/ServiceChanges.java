package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.result.ServiceResult.Churn;
import dev.mainstay.e2e.bench.result.ServiceResult.Series;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    warmUp();
    return new Times(
        IntStream.range(0, runs).mapToObj(i -> creationMillis(web("new-" + i, local))).toList(),
        LIMIT.toMillis());
  }

  /** Creates each Service when the one before it has answered, and deletes none. */
  Series series(int count) {
    warmUp();
    AddressWatch watch = AddressWatch.start(mainstay.cluster(), mainstay.virtualIp());
    Map<String, Instant> inUse = new HashMap<>(Map.of(mainstay.virtualIp(), Instant.now()));
    List<Long> millis = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long start = System.nanoTime();
      String address = awaitAddress(create(web("series-" + i, i % 2 == 1)));
      millis.add(Duration.ofNanos(firstAnswer(address) - start).toMillis());
      inUse.put(address, Instant.now());
      System.out.println("  " + address + " answers after " + millis.getLast() + " ms");
    }
    return new Series(millis, watch.stopAndCountLosses(inUse));
  }

  private void warmUp() {
    // The first watch of this process loads many classes. That must not count.
    api.services()
        .inNamespace("default")
        .withName("kubernetes")
        .waitUntilCondition(Objects::nonNull, LIMIT.toSeconds(), TimeUnit.SECONDS);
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
    AddressWatch ofServices = AddressWatch.start(mainstay.cluster(), one);
    AddressWatch ofApi = AddressWatch.start(mainstay.cluster(), mainstay.virtualIp());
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
      return new Churn(
          ofServices.stopAndCountLosses(Map.of(one, start, other, start)),
          ofApi.stopAndCountLosses(Map.of(mainstay.virtualIp(), start)),
          reports.stream().mapToLong(OutageReport::failed).sum(),
          reports.stream().mapToLong(OutageReport::requests).sum());
    }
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
