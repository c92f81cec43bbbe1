package dev.mainstay.operator.protocol.report;

/**
 * A node has so many client connections that one HAProxy could hardly carry them alone. Their
 * number is left out, because each change of a report starts a reconcile.
 *
 * @param limit of one HAProxy
 * @param full whether all that run have reached their limit
 */
public record ConnectionLoad(int limit, boolean full) {}
