package dev.mainstay.operator.etcd.repair.io;

import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.repair.Attempts;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery.Call;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery.Phase;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryFacts;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryFacts.Reading;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryFacts.Replica;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryPlanner;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryStep;
import dev.mainstay.operator.kube.LoopGuard;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The executor of the steps of {@link NoSpaceRecoveryPlanner} for one resource. It runs in every
 * replica and outside the reconcilers, because no Lease can be renewed while the database is full.
 * It has a thread and connections only during the alarm.
 */
public final class NoSpaceRecoveryRunner {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * After a restart, the resource is known from the disk, and may have changed since. The wait for
   * the API has a limit, because an API server may be unable to start during the alarm.
   */
  private static final Duration FIRST_SESSION = Duration.ofSeconds(30);

  private final String topology;
  private final Supplier<MonitorConfig> watch;
  private final Function<EtcdClient, NoSpaceRecoveryCalls> calls;
  private final Dependencies with;
  private final NoSpaceRecoveryPeers peers;
  private final LoopGuard guard = new LoopGuard("NOSPACE recovery");
  private final long created;
  private boolean apiSeen;
  private @Nullable Long queuedSince;
  private @Nullable Thread thread;
  private volatile boolean alarmed;
  private volatile boolean closed;
  private volatile String progress = "";

  /** {@code maintenance}: whether the chart allows changes of etcd. */
  public record Dependencies(
      Function<MonitorConfig, EtcdClient> clients,
      BooleanSupplier apiReachable,
      Clock clock,
      LongSupplier nanos,
      String observer,
      RepairJournal journal,
      NoSpaceRecoveryNotes cures,
      boolean maintenance) {}

  public NoSpaceRecoveryRunner(
      Supplier<MonitorConfig> watch,
      Function<EtcdClient, NoSpaceRecoveryCalls> calls,
      Dependencies with) {
    this.topology = watch.get().topology();
    this.watch = watch;
    this.calls = calls;
    this.with = with;
    peers = new NoSpaceRecoveryPeers(with.cures(), with.nanos());
    created = with.nanos().getAsLong();
    // The journal of an earlier process is lost, and it could write nothing during the alarm.
    NoSpaceRecovery kept = with.cures().own(topology);
    if (kept.open()
        && !with.journal()
            .complete(topology, watch.get().repairs())
            .actions()
            .contains(kept.line())) {
      with.journal().note(topology, kept.line());
    }
  }

  /** What the status page says about the cure; empty text if there is none. */
  public String progress() {
    return progress;
  }

  /** Called after each round of the prober. It does not block. */
  public synchronized void observed(boolean noSpace) {
    alarmed = noSpace;
    if (needed() && (thread == null || !thread.isAlive())) {
      thread = Thread.ofVirtual().name("etcd-cure").start(() -> guard.run(this::run));
    }
  }

  /** No further call is sent. etcd finishes the one that it has. */
  public synchronized void close() {
    closed = true;
    if (thread != null) {
      thread.interrupt();
    }
  }

  private boolean needed() {
    return !closed && (own().open() || (alarmed && watch.get().repairsAll()));
  }

  private void run() {
    try (EtcdClient client = with.clients().apply(watch.get())) {
      while (needed()) {
        if (!step(client)) {
          Thread.sleep(PAUSE);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      peers.forget();
      queuedSince = null;
      progress = "";
    }
  }

  /** Takes one step. Returns whether the next one may follow at once. */
  boolean step(EtcdClient client) {
    NoSpaceRecoveryCalls etcd = calls.apply(client);
    NoSpaceRecoveryFacts facts = facts(etcd);
    NoSpaceRecoveryStep step =
        closed ? new NoSpaceRecoveryStep.Wait("") : NoSpaceRecoveryPlanner.next(facts);
    queuedSince =
        step instanceof NoSpaceRecoveryStep.Queue
            ? Objects.requireNonNullElse(queuedSince, with.nanos().getAsLong())
            : null;
    switch (step) {
      case NoSpaceRecoveryStep.Wait(String text) -> progress = text;
      case NoSpaceRecoveryStep.Queue _ ->
          progress = "Mainstay is about to start NOSPACE recovery. " + NoSpaceRecovery.HANDS_OFF;
      case NoSpaceRecoveryStep.Note(NoSpaceRecovery cure) -> {
        note(cure);
        return true;
      }
      case NoSpaceRecoveryStep.Send(NoSpaceRecovery cure, Call call) -> {
        note(cure);
        return send(etcd, call, facts);
      }
    }
    return false;
  }

  private boolean send(NoSpaceRecoveryCalls etcd, Call call, NoSpaceRecoveryFacts facts) {
    try {
      etcd.send(call, facts.alarms(Alarm.Kind.NOSPACE));
      with.cures().keep(topology, own().answered(call, with.clock().instant()));
      return true;
    } catch (EtcdCallException e) {
      if (!closed) {
        String error = e.cutOff() ? NoSpaceRecovery.CUT_OFF : String.valueOf(e.getMessage());
        with.cures().keep(topology, own().withError(error));
      }
      return false;
    }
  }

  /** etcd is read first, because that may take seconds, and a stop must not be that old. */
  private NoSpaceRecoveryFacts facts(NoSpaceRecoveryCalls etcd) {
    List<Reading> members = etcd.read();
    Map<String, String> replicas = new TreeMap<>(watch.get().replicas());
    // Nobody asks a replica that is not in the list, so its turn is the last.
    boolean listed = replicas.remove(with.observer()) != null;
    List<Replica> before = new ArrayList<>();
    List<Replica> after = new ArrayList<>();
    replicas.forEach(
        (node, address) ->
            (listed && node.compareTo(with.observer()) > 0 ? after : before)
                .add(peers.ask(node, address, topology)));
    return new NoSpaceRecoveryFacts(
        with.clock().instant(),
        forbidden(),
        etcd.clusters(),
        members,
        before,
        self(),
        after,
        queuedSince == null ? Duration.ZERO : since(queuedSince));
  }

  private Optional<String> forbidden() {
    apiSeen |= with.apiReachable().getAsBoolean();
    MonitorConfig now = watch.get();
    RepairStatus repairs = now.repairs();
    if (repairs == null || !now.repairsAll()) {
      return Optional.of("spec.actions.mode is not Repair");
    }
    if (!with.maintenance()) {
      return Optional.of("the chart's value maintenance.enabled is not true");
    }
    if (now.paused()) {
      return Optional.of("spec.paused is true");
    }
    if (!own().open() && Attempts.oneRuns(repairs, with.clock().instant())) {
      return Optional.of("another repair is running");
    }
    return apiSeen || since(created).compareTo(FIRST_SESSION) >= 0
        ? Optional.empty()
        : Optional.of("this replica has not read the EtcdTopology since its start");
  }

  private void note(NoSpaceRecovery cure) {
    NoSpaceRecovery before = own();
    with.cures().keep(topology, cure);
    progress = self().progress();
    if (before.phase() == Phase.RUNNING || cure.phase() == Phase.RUNNING) {
      with.journal().note(topology, cure.line());
    }
  }

  private NoSpaceRecovery own() {
    return with.cures().own(topology);
  }

  private Replica self() {
    return with.cures().page().of(with.observer(), topology);
  }

  private Duration since(long nanos) {
    return Duration.ofNanos(with.nanos().getAsLong() - nanos);
  }
}
