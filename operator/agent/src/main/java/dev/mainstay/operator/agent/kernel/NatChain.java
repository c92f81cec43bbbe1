package dev.mainstay.operator.agent.kernel;

/** A base chain of nftables with the type nat. Family and hook have the names that nft uses. */
public record NatChain(String family, String table, String name, String hook, int priority) {}
