package dev.mainstay.operator.protocol.backup;

/**
 * The lifetime of a certificate on a node, with times as in RFC 3339. Both are empty if the file
 * cannot be read.
 *
 * @param path on the node
 */
public record NodeCertificate(String path, String notBefore, String notAfter) {}
