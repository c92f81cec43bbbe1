package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.kube.LoopGuard;
import dev.mainstay.operator.protocol.report.PollPhase;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Watches the clients' port of one virtual IP in a thread of its own, because attempts wait. */
final class PortProber implements AutoCloseable {
  private final int port;
  private final Supplier<Optional<String>> holder;
  private final PortWatch watch;
  private volatile boolean closed;

  /** {@code holder}: the node that answers on the address now. */
  PortProber(
      InetSocketAddress target,
      Supplier<Optional<String>> holder,
      ExecutorService threads,
      Clock clock,
      LongSupplier nanos,
      Runnable onChange) {
    this.port = target.getPort();
    this.holder = holder;
    this.watch = new PortWatch(new Handshake(target, threads)::attempt);
    var round = new LoopGuard("handshakes with " + target.getHostString());
    Runnable step =
        () -> {
          if (watch.step(nanos.getAsLong(), holder.get().orElse(null))) {
            onChange.run();
          }
        };
    Thread.ofPlatform()
        .daemon()
        .name("port-prober")
        .start(
            () -> {
              while (!closed) {
                round.run(step);
                LockSupport.parkNanos(PollPhase.REPLICA.after(clock.instant()).toNanos());
              }
            });
  }

  /** Empty while the address does not answer. {@code self}: node of this replica. */
  Optional<PortCheck> check(String self) {
    return holder.get().map(node -> new PortCheck(port, watch.result(), node.equals(self)));
  }

  @Override
  public void close() {
    closed = true;
  }
}
