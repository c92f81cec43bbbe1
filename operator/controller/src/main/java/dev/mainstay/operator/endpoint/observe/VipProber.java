package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.kube.LoopGuard;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Watches one virtual IP in a thread of its own. */
final class VipProber implements AutoCloseable {
  private final VipWatch watch;
  private final Clock clock;
  private final LongSupplier nanos;
  private final LoopGuard round;
  private volatile boolean closed;

  VipProber(
      IpAddress address,
      int port,
      Supplier<Viewpoint> viewpoint,
      ExecutorService threads,
      Clock clock,
      LongSupplier nanos,
      Consumer<Transition> onTransition,
      Runnable onNews) {
    this.watch =
        new VipWatch(
            new OutageTracker(address, viewpoint.get().self()),
            viewpoint,
            new AnswerPort(address.socket(port), threads, nanos, AnswerPort.TIMEOUT),
            nanos.getAsLong(),
            onTransition,
            onNews);
    this.clock = clock;
    this.nanos = nanos;
    this.round = new LoopGuard("probes of " + address);
    // A virtual thread would need twice the CPU, because other threads wake it.
    Thread.ofPlatform().daemon().name("vip-prober").start(this::rounds);
  }

  /** The node that answers now. */
  Optional<String> holder() {
    AddressView now = view();
    return Optional.ofNullable(now.holder()).filter(node -> now.answering());
  }

  AddressView view() {
    return watch.view();
  }

  @Override
  public void close() {
    closed = true;
  }

  private void rounds() {
    Runnable question = () -> watch.ask(nanos.getAsLong(), clock.instant());
    while (!closed) {
      long pause = watch.pause(nanos.getAsLong());
      if (pause > 0) {
        LockSupport.parkNanos(pause);
      } else {
        round.run(question);
      }
    }
  }
}
