package dev.mainstay.operator.etcd.monitor;

import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.recovery.io.RecoveryFileWriter;
import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryNotes;
import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryRunner;
import dev.mainstay.operator.etcd.repair.io.RepairJournal;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.ComponentHealth;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What all watched clusters of a replica share.
 *
 * @param clients opens a client for a watch; the caller closes it
 * @param detour reads the metrics of members that have none on the client port
 * @param apiReachable whether an API server can be reached now; it must not block
 * @param nanos a monotonic counter in nanoseconds
 * @param addresses tells whether the virtual IPs survive the loss of a node
 * @param pagePort port of the operator's page on each node
 * @param maintenance whether the chart allows changes of etcd
 */
public record MonitorDependencies(
    Function<MonitorConfig, EtcdClient> clients,
    MetricsDetour detour,
    BooleanSupplier apiReachable,
    Clock clock,
    LongSupplier nanos,
    Duration staleAfter,
    String observer,
    MeterRegistry registry,
    AddressSurvival addresses,
    Supplier<ComponentHealth> components,
    StateFile memory,
    RecoveryFileWriter recoveryFile,
    int pagePort,
    RepairJournal journal,
    NoSpaceRecoveryNotes cures,
    boolean maintenance) {
  NoSpaceRecoveryRunner.Dependencies forCure() {
    return new NoSpaceRecoveryRunner.Dependencies(
        clients, apiReachable, clock, nanos, observer, journal, cures, maintenance);
  }
}
