package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.backends.Handshakes;
import dev.mainstay.operator.agent.backends.Network;
import dev.mainstay.operator.agent.node.FakeArp;
import java.net.InetSocketAddress;

/** What the hearing checks of one node see. While it is deaf, its firewall drops all answers. */
final class FakeWire extends FakeArp implements Network {
  boolean deaf;
  boolean unplugged;

  private int answers;

  FakeWire(PoolNode owner) {
    super(owner.node);
  }

  /** The counters as nft lists them. */
  String listing() {
    return "packets %d bytes 0 comment \"answer\" packets 0 bytes 0 comment \"passed\""
        .formatted(answers);
  }

  @Override
  public Handshakes.Result handshake(InetSocketAddress to, int timeoutMillis) {
    if (unplugged) {
      return Handshakes.Result.SILENT;
    }
    answers++;
    return deaf ? Handshakes.Result.SILENT : Handshakes.Result.REFUSED;
  }

  @Override
  public Handshakes handshakes() {
    return new Handshakes() {
      private Result result = Result.SILENT;

      @Override
      public void start(InetSocketAddress to) {
        result = handshake(to, 0);
      }

      @Override
      public Result await(long millis) {
        return result;
      }

      @Override
      public void close() {}
    };
  }
}
