package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A socket on which the neighbours of a {@link FakeNode} answer at once. */
public class FakeArp implements Arp {
  public int probes;
  public boolean permitted = true;
  public Set<String> otherInterfaces = Set.of();

  private final FakeNode node;
  private final List<Reply> replies = new ArrayList<>();

  public FakeArp(FakeNode node) {
    this.node = node;
  }

  @Override
  public void probe(String nic, String mac, IpAddress address) throws IOException {
    if (!permitted) {
      throw new IOException("not permitted");
    }
    probes++;
    node.neighbours
        .getOrDefault(address, List.of())
        .forEach(from -> replies.add(new Reply(address, from, mac)));
  }

  @Override
  public List<Reply> replies() {
    List<Reply> arrived = List.copyOf(replies);
    replies.clear();
    return arrived;
  }

  @Override
  public Set<String> ownHardwareAddresses() {
    Set<String> all = new HashSet<>(otherInterfaces);
    all.add(node.mac);
    return all;
  }
}
