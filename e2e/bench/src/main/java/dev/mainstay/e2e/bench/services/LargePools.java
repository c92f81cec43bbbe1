package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.bench.result.ServiceResult.Growth;
import dev.mainstay.e2e.bench.result.ServiceResult.Idle;
import dev.mainstay.e2e.bench.result.ServiceResult.LargeCluster;
import dev.mainstay.e2e.bench.result.ServiceResult.Series;
import dev.mainstay.e2e.bench.result.ServiceResult.Sizes;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.ManyNodes;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.WideSubnet;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Measures large ranges and a large cluster. The nodes need IPv6 and the {@link WideSubnet}. */
record LargePools(Pools pools, Costs costs, ServiceChanges changes) {
  private static final int IN_USE = 5;
  private static final int NODES = 500;
  private static final Range WIDE = new Range("wide", "/24", WideSubnet.PREFIX + ".1.0/24");

  private record Range(String pool, String label, String addresses) {}

  private List<Range> ranges() {
    return List.of(
        new Range("narrow", "32 addresses", pools.range(200, 231)),
        WIDE,
        new Range("ipv6", "/64", pools.cluster().subnet().cidr(Family.IPV6)));
  }

  /** Removes the pools of an earlier row. */
  void remove() {
    ranges().forEach(range -> pools.delete(range.pool()));
    ranges().forEach(range -> pools.awaitGone(range.pool()));
  }

  /** Measures the pools at the same time, so that the machine's load is the same for all. */
  Sizes sizes() {
    ranges().forEach(range -> pools.apply(range.pool(), range.addresses()));
    ranges().forEach(this::serve);
    return new Sizes(Parallel.map(ranges(), this::atRest));
  }

  Series manyServices(int count) {
    pools.apply(WIDE.pool(), WIDE.addresses());
    awaitReady(WIDE);
    return changes.series(count);
  }

  LargeCluster manyNodes() {
    var nanos = new AtomicLong();
    Growth leader =
        costs.leaderAround(
            () -> {
              ManyNodes.create(
                  pools.cluster(), NODES - pools.cluster().nodes().size(), WideSubnet.PREFIX);
              long start = System.nanoTime();
              pools.apply(WIDE.pool(), WIDE.addresses());
              awaitReady(WIDE);
              nanos.set(System.nanoTime() - start);
              serve(WIDE);
            });
    return new LargeCluster(Duration.ofNanos(nanos.get()).toSeconds(), leader);
  }

  private void awaitReady(Range range) {
    pools.awaitReady(range.pool(), pools.cluster().nodes().size());
  }

  private void serve(Range range) {
    awaitReady(range);
    var services = new Services(pools.cluster());
    WebService[] all =
        IntStream.range(0, IN_USE)
            .mapToObj(i -> WebService.named(range.pool() + "-" + i).tcp(80).from(range.pool()))
            .map(service -> Family.of(range.addresses()) == Family.IPV6 ? service.ipv6() : service)
            .toArray(WebService[]::new);
    services.apply(all);
    for (WebService service : all) {
      var _ = services.awaitReason(service.name(), Services.HELD, "AsExpected");
      var _ = new ServiceProbe(services.address(service.name()), 80).awaitAnswer();
    }
  }

  private Sizes.Size atRest(Range range) {
    List<Idle.Pod> pods = costs.atRest(range.pool());
    return new Sizes.Size(
        range.label(),
        pods.stream().mapToDouble(Idle.Pod::cpuPercent).average().orElseThrow(),
        pods.stream().mapToLong(Idle.Pod::memoryMiB).average().orElseThrow());
  }
}
