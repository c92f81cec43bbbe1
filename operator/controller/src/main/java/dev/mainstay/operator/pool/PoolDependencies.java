package dev.mainstay.operator.pool;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.pool.cluster.Agents;
import dev.mainstay.operator.pool.cluster.PoolSettings;
import java.time.Clock;
import java.util.function.LongSupplier;

/**
 * What the pools use for as long as the process lives.
 *
 * @param nanos monotonic nanoseconds
 */
public record PoolDependencies(
    PoolSettings settings,
    Agents agents,
    PoolMetrics metrics,
    ObjectMapper json,
    Clock clock,
    LongSupplier nanos,
    Pace pace) {}
