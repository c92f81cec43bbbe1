package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.agent.pool.PoolNode.ADDRESS;
import static dev.mainstay.operator.agent.pool.PoolNode.INSTANCE;
import static dev.mainstay.operator.agent.pool.PoolNode.OWN_MAC;
import static dev.mainstay.operator.agent.pool.PoolNode.PEER;
import static dev.mainstay.operator.agent.pool.PoolNode.SEATS;
import static dev.mainstay.operator.agent.pool.PoolNode.config;
import static dev.mainstay.operator.agent.pool.PoolNode.use;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolReport.Address;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a pool's agent lets keepalived take an address. */
class ReleaseTest {
  private static final PoolConfig USED = config(List.of(INSTANCE), use());
  private static final String PEER_MAC = "02:00:00:00:00:12";
  private static final String STRANGER = "02:00:00:00:00:99";

  @TempDir private Path root;
  private PoolNode pool;

  @BeforeEach
  void createNode() throws IOException {
    pool = new PoolNode(root);
  }

  @Test
  void serviceIsReleasedWithoutReload() throws IOException {
    // Given
    pool.begin(config(List.of(INSTANCE)));
    pool.capacity(USED.text());

    // When
    PoolReport report = pool.run(250);

    // Then
    assertThat(pool.isReleased()).isTrue();
    assertThat(report.addresses()).containsExactly(new Address(ADDRESS, State.BACKUP, ""));
    assertThat(report.configHash()).isEqualTo(ConfigHash.of(USED.text()));
    assertThat(pool.node.loaded.getLast()).contains("192.0.2.200 . 6 . 80");
    assertThat(pool.node.done).doesNotContain("kill -HUP 7");
  }

  @ParameterizedTest(name = "router id {0} after {1} ms: {2}")
  @CsvSource({"60, 200, true", "61, 250, false", "61, 300, true"})
  void preferredNodeComesFirst(int routerId, int millis, boolean released) throws IOException {
    // Given
    List<Instance> instances = List.of(new Instance(ADDRESS, routerId, SEATS));
    pool.begin(config(instances));
    pool.capacity(config(instances, use()).text());

    // When
    pool.run(millis);

    // Then
    assertThat(pool.isReleased()).isEqualTo(released);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "no speaker, WAITING",
    "no source, WAITING",
    "IPVS, WAITING",
    "no filter, WAITING",
    "sick proxy, PROXY_UNHEALTHY",
    "stranger, FOREIGN"
  })
  void oneObstacleKeepsAddressPassive(String obstacle, State state) throws IOException {
    // Given
    String text = USED.text();
    switch (obstacle) {
      case "no speaker" -> text = text.replace("speakers=a,b", "speakers=b");
      case "no source" -> text = text.replace("192.0.2.11", "192.0.2.13");
      case "IPVS" -> Files.createDirectories(root.resolve("sys/class/net/kube-ipvs0"));
      case "no filter" -> pool.node.refusedInput = "chain";
      case "sick proxy" -> pool.proxyAnswers.put(10256, new Answer(503, ""));
      default -> pool.node.neighbours.put(ADDRESS, List.of(STRANGER));
    }

    // When
    PoolReport report = pool.begin(PoolConfig.read(text));

    // Then
    assertThat(pool.isReleased()).isFalse();
    assertThat(report.addresses()).map(Address::state).containsExactly(state);
    assertThat(report.ipvs()).isEqualTo(obstacle.equals("IPVS"));
    assertThat(pool.node.loaded).noneMatch(table -> table.contains(ADDRESS.toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {PEER_MAC, OWN_MAC})
  void nodesOfPoolAreNotForeign(String holder) throws IOException {
    // Given
    pool.node.neighbours.putAll(Map.of(PEER, List.of(PEER_MAC), ADDRESS, List.of(holder)));

    // When
    pool.begin(USED);

    // Then
    assertThat(pool.isReleased()).isTrue();
  }

  @Test
  void peerWhoseOwnReplyIsLostIsNeverReportedAsForeign() throws IOException {
    // Given
    pool.node.neighbours.put(ADDRESS, List.of(PEER_MAC));
    pool.capacity(USED.text());
    PoolReport doubting = pool.run(200);
    pool.node.neighbours.put(PEER, List.of(PEER_MAC));

    // When
    pool.run(200);

    // Then
    assertThat(doubting.addresses()).map(Address::state).containsExactly(State.WAITING);
    assertThat(pool.isReleased()).isTrue();
  }

  @Test
  void peerThatHasAnsweredBeforeIsKnown() throws IOException {
    // Given
    pool.node.neighbours.put(PEER, List.of(PEER_MAC));
    pool.begin(config(List.of(INSTANCE)));
    pool.node.neighbours.putAll(Map.of(PEER, List.of(), ADDRESS, List.of(PEER_MAC)));
    pool.capacity(USED.text());

    // When
    pool.run(1500);

    // Then
    assertThat(pool.isReleased()).isTrue();
  }

  @Test
  void foreignAddressIsReleasedWhenItsMachineHasGone() throws IOException {
    // Given
    pool.node.neighbours.put(ADDRESS, List.of(STRANGER));
    pool.begin(USED);
    pool.node.neighbours.clear();

    // When
    pool.run(10_000);

    // Then
    assertThat(pool.isReleased()).isTrue();
  }

  @Test
  void unusedAddressIsCheckedEachMinute() throws IOException {
    // Given
    pool.begin(config(List.of(INSTANCE)));
    pool.node.neighbours.put(ADDRESS, List.of(STRANGER));

    // When
    PoolReport report = pool.run(60_000);

    // Then
    assertThat(report.addresses()).containsExactly(new Address(ADDRESS, State.FOREIGN, STRANGER));
  }

  @ParameterizedTest(name = "{0} {1}: {2}")
  @CsvSource({
    "200, '{\"localEndpoints\": 2}', BACKUP",
    "503, '{\"localEndpoints\":10,\"serviceProxyHealthy\":false}', BACKUP",
    "503, '{\"localEndpoints\": 0}', NO_POD",
    "200, another program, NO_POD"
  })
  void policyLocalNeedsPod(int status, String body, State state) throws IOException {
    // Given
    pool.proxyAnswers.put(31000, new Answer(status, body));

    // When
    PoolReport report = pool.begin(config(List.of(INSTANCE), use(31000)));

    // Then
    assertThat(report.addresses()).map(Address::state).containsExactly(state);
  }

  @ParameterizedTest(name = "after {0} ms: {1}")
  @CsvSource({"119000, true", "121000, false"})
  void newPolicyKeepsAddressWhileProxyIsSilent(int millis, boolean released) throws IOException {
    // Given
    pool.begin(USED);
    pool.capacity(config(List.of(INSTANCE), use(31000)).text());
    pool.run(50);
    pool.node.sleep(millis);

    // When
    pool.run(50);

    // Then
    assertThat(pool.isReleased()).isEqualTo(released);
  }
}
