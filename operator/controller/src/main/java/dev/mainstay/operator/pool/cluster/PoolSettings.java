package dev.mainstay.operator.pool.cluster;

import dev.mainstay.operator.pool.dataplane.OperandSettings;

/**
 * What the chart says about the pools.
 *
 * @param withoutClass whether Services without a class are served
 * @param pagePort of the operator's replicas
 */
public record PoolSettings(
    boolean withoutClass, OperandSettings operands, int apiPort, int pagePort) {}
