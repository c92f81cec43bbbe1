package dev.mainstay.operator.agent.wakeup;

import static dev.mainstay.operator.testing.Addresses.ip;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.LocalNode;
import dev.mainstay.operator.agent.pages.LoadBalancerPage;
import dev.mainstay.operator.protocol.http.AnswerLimit;
import dev.mainstay.operator.protocol.http.ConnectionPool;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.Impairment;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.testing.ImageJvm;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The largest real pages are read, and no page of another program fills the agent's heap. */
@Timeout(120)
class LargePagesTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String ADDRESS = "2001:db80:1111:2222:3333:4444:5555:";

  @Test
  void fullListOfClientsIsRead() throws IOException {
    // Given
    IpAddress address = ip(ADDRESS + 1000);
    var clients = new Clients.Builder();
    IntStream.range(0, ClientList.LIMIT).forEach(port -> clients.add(address.socket(port), 6443));
    String page = ClientList.format(List.of(new ClientList(address, true, clients.build())));

    try (ServerSocket server = serve(List.of(page))) {
      // When, Then
      assertThat(fetch(server.getLocalPort(), AnswerLimit.CLIENTS)).contains(page);
    }
  }

  @Test
  void reportWithAnAddressForEachRouterIdIsRead() throws IOException {
    // Given
    var worst =
        new PeerReport.Candidate(
            PeerReport.Role.STANDBY, Set.of(Impairment.values()), Integer.MIN_VALUE);
    Map<IpAddress, PeerReport.Candidate> candidates = new HashMap<>();
    IntStream.range(1000, 1255).forEach(i -> candidates.put(ip(ADDRESS + i), worst));
    String page = new PeerReport("0123456789", candidates).text();

    try (ServerSocket server = serve(List.of(page))) {
      // When, Then
      assertThat(fetch(server.getLocalPort(), AnswerLimit.SMALL)).contains(page);
    }
  }

  @Test
  void agentOutlivesPagesOfTinyItemsAndOfOneHugeItem() throws Exception {
    // Given
    List<String> pages = new ArrayList<>();
    for (String start : List.of("mainstay-pool-peer 1\n", "mainstay-clients 1\n:: held ")) {
      for (String item : List.of("a\n", "\r", "\377")) {
        for (int bytes :
            List.of(
                AnswerLimit.SMALL.items(),
                AnswerLimit.SMALL.bytes(),
                AnswerLimit.CLIENTS.bytes(),
                AnswerLimit.LARGE.bytes())) {
          String page = start + item.repeat((bytes - 100) / item.length()) + "\nend\n";
          pages.addAll(Collections.nCopies(Reader.REQUESTS, page));
        }
      }
    }

    try (ServerSocket server = serve(pages)) {
      // When
      Process agent = ImageJvm.agent(Reader.class, "" + server.getLocalPort(), "" + pages.size());
      String output = new String(agent.getInputStream().readAllBytes(), UTF_8);

      // Then
      assertThat(agent.waitFor()).as("%.1000s", output).isZero();
    }
  }

  /** The main method of the other process. Its arguments are a port and the number of pages. */
  static final class Reader {
    static final int REQUESTS = 4;
    static final byte[] EVERYTHING_ELSE = new byte[6 << 20];

    public static void main(String[] arguments) {
      int port = Integer.parseInt(arguments[0]);
      var node = new LocalNode(() -> 0);
      for (int left = Integer.parseInt(arguments[1]); left > 0; left -= REQUESTS) {
        var _ = node.page(port, "/", PATIENCE).flatMap(ExcludedNodes::parse);
        var _ = fetch(port, AnswerLimit.SMALL).flatMap(PeerReport::read);
        var _ = fetch(port, AnswerLimit.CLIENTS).flatMap(ClientList::parse);
        var _ = new LoadBalancerPage(port, () -> 0).get();
      }
    }
  }

  private static Optional<String> fetch(int port, AnswerLimit limit) {
    return new ConnectionPool(() -> 0, limit)
        .page(HostSystem.LOOPBACK.socket(port), "/", "", PATIENCE);
  }

  /** Each connection gets the next page. */
  private static ServerSocket serve(List<String> pages) throws IOException {
    var server = new ServerSocket(0, 0, HostSystem.LOOPBACK.inet());
    Thread.ofPlatform().daemon().start(() -> pages.forEach(page -> answer(server, page)));
    return server;
  }

  private static void answer(ServerSocket server, String page) {
    try (Socket client = server.accept()) {
      var _ = client.getInputStream().read(new byte[1024]);
      String head = "HTTP/1.1 200 OK\r\nContent-Length: " + page.length() + "\r\n\r\n";
      client.getOutputStream().write((head + page).getBytes(ISO_8859_1));
    } catch (IOException e) {
      // The client has refused the page.
    }
  }
}
