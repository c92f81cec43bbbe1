package dev.mainstay.operator.etcd.quorum;

/** The connection between two members, in both directions. {@code a} is the smaller id. */
public record Link(long a, long b) {
  public static Link of(long one, long other) {
    return new Link(Math.min(one, other), Math.max(one, other));
  }
}
