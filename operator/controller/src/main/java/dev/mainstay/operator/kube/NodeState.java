package dev.mainstay.operator.kube;

/**
 * A Node as the API server has it now. The cache of all Nodes leaves the ids out, to save memory.
 *
 * @param bootId changes with each start of the machine; empty until the kubelet has reported it
 */
public record NodeState(String uid, String bootId, boolean cordoned, boolean ready) {}
