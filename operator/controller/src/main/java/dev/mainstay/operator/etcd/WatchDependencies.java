package dev.mainstay.operator.etcd;

import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.journal.RepairJournal;
import dev.mainstay.operator.status.AddressSurvival;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** What all watched clusters of a replica share. {@link EtcdWatches} describes the parts. */
record WatchDependencies(
    Function<EtcdWatch, EtcdClient> clients,
    MetricsDetour detour,
    BooleanSupplier apiReachable,
    Clock clock,
    LongSupplier nanos,
    Duration staleAfter,
    String observer,
    MeterRegistry registry,
    AddressSurvival addresses,
    EtcdMemory memory,
    int pagePort,
    RepairJournal journal) {}
