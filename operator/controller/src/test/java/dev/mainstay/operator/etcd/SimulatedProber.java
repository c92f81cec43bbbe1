package dev.mainstay.operator.etcd;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.operator.etcd.monitor.EtcdSource;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.report.StatusFactory;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.ComponentHealth;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A simulated cluster with its prober. Time passes only with the rounds. */
public final class SimulatedProber implements EtcdSource {
  public static final Duration STALE_AFTER = Duration.ofMinutes(3);
  public static final Duration ROUND = Duration.ofSeconds(2);

  public final SimulatedEtcd sim;
  public final TestTime time = new TestTime(SimulatedEtcd.START);
  public AddressSurvival addresses = AddressSurvival.NO_ADDRESS;
  public ComponentHealth components = ComponentHealth.NONE;
  public final StatusFactory factory;
  private @Nullable EtcdObservation latest;
  private Consumer<EtcdObservation> listener = seen -> {};

  public SimulatedProber(SimulatedEtcd sim) {
    this(sim, "cp-1");
  }

  public SimulatedProber(SimulatedEtcd sim, String observer) {
    this.sim = sim;
    this.factory =
        new StatusFactory(
            time,
            time::nanos,
            STALE_AFTER,
            new Addresses(),
            () -> components,
            observer,
            (_, status) -> status);
  }

  /** Asks the current value of {@link #addresses}, which tests may change. */
  private final class Addresses implements AddressSurvival {
    @Override
    public Outlook ifLost(String node) {
      return addresses.ifLost(node);
    }

    @Override
    public Set<String> nodes() {
      return addresses.nodes();
    }
  }

  public SimulatedProber rounds(int count) {
    for (int i = 0; i < count; i++) {
      time.pass(ROUND);
      boolean second = latest != null && !latest.confirmed();
      latest =
          new EtcdObservation(
              "main",
              SimulatedEtcd.START.plusNanos(time.nanos()),
              time.nanos(),
              sim.round((int) ROUND.toSeconds()),
              List.of(),
              true,
              second);
      factory.observed(latest);
      listener.accept(latest);
    }
    return this;
  }

  /** Lets time pass without rounds, as if the prober were frozen. */
  public SimulatedProber frozen(Duration length) {
    time.pass(length);
    return this;
  }

  public EtcdTopologyStatus status() {
    return status(null);
  }

  public EtcdTopologyStatus status(@Nullable EtcdTopologyStatus before) {
    return factory.of(latest().orElseThrow(), before, 1, false);
  }

  public static EtcdTopology topology(@Nullable EtcdTopologyStatus status, boolean paused) {
    var topology = new EtcdTopology();
    topology.setMetadata(new ObjectMetaBuilder().withName("main").withGeneration(1L).build());
    topology.setSpec(new EtcdTopologySpec(null, null, null, null, null, null, paused, null, null));
    topology.setStatus(status);
    return topology;
  }

  /** Returns status and reason of each condition, by type. */
  public static Map<String, String> truths(EtcdTopologyStatus status) {
    Map<String, String> truths = new TreeMap<>();
    for (Condition c : status.conditions()) {
      truths.put(c.type(), c.status() + " " + c.reason());
    }
    return truths;
  }

  @Override
  public Optional<EtcdObservation> latest(String topology) {
    return latest();
  }

  @Override
  public Optional<String> duplicateOf(String topology) {
    return Optional.empty();
  }

  @Override
  public StatusFactory factory(String topology) {
    return factory;
  }

  public Optional<EtcdObservation> latest() {
    return Optional.ofNullable(latest);
  }

  @Override
  public Runnable listen(Consumer<EtcdObservation> to) {
    listener = to;
    return () -> listener = seen -> {};
  }
}
