package dev.mainstay.operator.agent.wakeup;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.wakeup.SimulatedNode.KEEPALIVED;
import static dev.mainstay.operator.agent.wakeup.SimulatedNode.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnClientsTest {
  private static final String PEER = "192.0.2.12";

  @TempDir Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "redirected to a load balancer, 192.0.2.100:9440, 192.0.2.50:40000, 1",
    "on the clients' own port, 192.0.2.100:8443, 192.0.2.50:40000, 1",
    "directly to the API server, 192.0.2.100:6443, 10.244.1.7:40000, 1",
    "probe of the operator, 192.0.2.100:9443, 192.0.2.12:40000, 0",
    "SSH, 192.0.2.100:22, 192.0.2.50:40000, 0",
    "to the node's own address, 192.0.2.11:6443, 192.0.2.50:40000, 0",
    "client on this node, 192.0.2.100:9440, 192.0.2.100:40000, 0"
  })
  void listsOnlyRemoteClientsOfTheApi(String what, String local, String remote, int listed)
      throws IOException {
    // Given
    SimulatedNode holder = holder("keepalived/three-nodes/cp-1.conf");
    holder.tcp.connect(local, remote);

    // When
    Clients clients = list(holder).clients();

    // Then
    assertThat(clients.size()).as(what).isEqualTo(listed);
    if (listed > 0) {
      assertThat(clients.client(0)).isEqualTo(FakeTcp.end(remote));
      assertThat(clients.serverPort(0)).isEqualTo(FakeTcp.end(local).getPort());
    }
  }

  @ParameterizedTest(name = "{0}, asked by {1}: {2}")
  @CsvSource({
    "keepalived/three-nodes/cp-1.conf, 192.0.2.13, true",
    "keepalived/three-nodes/cp-1.conf, 192.0.2.50, false",
    "keepalived/one-node/cp-1.conf, 127.0.0.1, false",
    "children/kube-vip-three-nodes/cp-1.conf, 192.0.2.12, true",
    "children/kube-vip-three-nodes/cp-1.conf, 192.0.2.50, false",
    "children/bgp/cp-1.conf, 192.0.2.12, false"
  })
  void answersOnlyNodesThatMayTakeTheAddress(String golden, String asking, boolean answers)
      throws IOException {
    assertThat(holder(golden).page(asking).isPresent()).isEqualTo(answers);
  }

  @Test
  void fiftyThousandConnectionsAreCutToTheLimitWithOneWarning() throws IOException {
    // Given
    SimulatedNode holder = holder(KEEPALIVED);
    for (int port = 1; port <= 50_000; port++) {
      holder.tcp.connect(VIP + ":9440", "198.51.100.7:" + port);
    }
    var _ = list(holder);
    holder.node.sleep(1000);

    // When
    ClientList list = list(holder);

    // Then
    assertThat(list.clients().size()).isEqualTo(ClientList.LIMIT);
    assertThat(holder.own.overLimit()).isTrue();
    assertThat(holder.node.log).singleElement().asString().contains("more than 16000");
  }

  @Test
  void kernelWithoutTheListIsNamedInTheLog() throws IOException {
    // Given
    SimulatedNode holder = holder(KEEPALIVED);
    holder.tcp.broken = true;

    // When
    ClientList list = list(holder);

    // Then
    assertThat(list).isEqualTo(new ClientList(ADDRESS, true, Clients.NONE));
    assertThat(holder.node.log).singleElement().asString().contains("tcp_diag");
  }

  private SimulatedNode holder(String golden) throws IOException {
    var holder = new SimulatedNode(folder, 1, golden, List.of());
    holder.take("eth0");
    return holder;
  }

  private static ClientList list(SimulatedNode node) {
    return node.page(PEER).flatMap(ClientList::parse).orElseThrow().getFirst();
  }
}
