package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.backends.Handshakes;
import dev.mainstay.operator.agent.backends.Network;
import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What the hearing checks of one node see. While it is deaf, its firewall drops all answers. */
final class FakeWire implements Network, Arp {
  boolean deaf;
  int probes;

  private final PoolNode owner;
  private final List<Reply> replies = new ArrayList<>();
  private int answers;

  FakeWire(PoolNode owner) {
    this.owner = owner;
  }

  /** The counters as nft lists them. */
  String listing() {
    return "packets %d bytes 0 comment \"answer\" packets 0 bytes 0 comment \"passed\""
        .formatted(answers);
  }

  @Override
  public Handshakes.Result handshake(InetSocketAddress to, int timeoutMillis) {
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

  @Override
  public void probe(String nic, String mac, IpAddress address) {
    probes++;
    for (String from : owner.node.neighbours.getOrDefault(address, List.of())) {
      replies.add(new Reply(address, from, mac));
    }
  }

  @Override
  public List<Reply> replies() {
    var all = List.copyOf(replies);
    replies.clear();
    return all;
  }

  @Override
  public Set<String> ownHardwareAddresses() {
    return owner.ownHardwareAddresses();
  }
}
