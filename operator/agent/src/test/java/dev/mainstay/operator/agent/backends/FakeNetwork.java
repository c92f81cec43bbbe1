package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.backends.Handshakes.Result;
import dev.mainstay.operator.agent.node.Time;
import java.net.InetSocketAddress;
import java.util.function.Function;

/** {@code peers}: what a handshake gives that starts now. */
record FakeNetwork(Time time, Function<InetSocketAddress, Result> peers) implements Network {
  @Override
  public Result handshake(InetSocketAddress to, int timeoutMillis) {
    var one = new FakeHandshakes();
    one.start(to);
    return one.await(timeoutMillis);
  }

  @Override
  public Handshakes handshakes() {
    return new FakeHandshakes();
  }

  private final class FakeHandshakes implements Handshakes {
    private Result result = Result.SILENT;

    @Override
    public void start(InetSocketAddress to) {
      if (result == Result.SILENT) {
        result = peers.apply(to);
      }
    }

    @Override
    public Result await(long millis) {
      if (result == Result.SILENT) {
        time.sleep(millis);
      }
      return result;
    }

    @Override
    public void close() {}
  }
}
