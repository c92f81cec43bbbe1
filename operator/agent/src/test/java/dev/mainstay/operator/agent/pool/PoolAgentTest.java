package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.agent.pool.PoolNode.ADDRESS;
import static dev.mainstay.operator.agent.pool.PoolNode.INSTANCE;
import static dev.mainstay.operator.agent.pool.PoolNode.SEATS;
import static dev.mainstay.operator.agent.pool.PoolNode.config;
import static dev.mainstay.operator.agent.pool.PoolNode.use;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolReport.Nic;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.protocol.pool.ServicePort;
import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a pool's agent treats configurations, keepalived and the port filter. */
class PoolAgentTest {
  private static final PoolConfig USED = config(List.of(INSTANCE), use());
  private static final String HELD = ADDRESS + "/32";
  private static final String NO_TABLE =
      new FilterTable(new PoolSlot(0), Family.IPV4).replace(Map.of());

  @TempDir private Path root;
  private PoolNode pool;

  @BeforeEach
  void createNode() throws IOException {
    pool = new PoolNode(root);
  }

  @Test
  void withoutInstancesItOnlyReports() throws IOException {
    // Given
    String text = config(List.of(), use()).text();
    pool.capacity(text);
    pool.node.rules = 0;

    // When
    PoolReport report = pool.run(5000);

    // Then
    List<Nic> own = List.of(new Nic("eth0", List.of(IpPrefix.of("192.0.2.11/24")), List.of()));
    assertThat(report)
        .isEqualTo(new PoolReport("a", ConfigHash.of(text), "", false, own, List.of()));
    assertThat(pool.node.loaded).isEmpty();
    assertThat(pool.node.done).isEmpty();
  }

  @Test
  void unusedAddressThatSomebodyAddedIsReportedAsTheNodesOwn() throws IOException {
    // Given
    pool.capacity(config(List.of(INSTANCE)).text());
    pool.run(1000);
    pool.node.add(HELD, "eth0");

    // When
    PoolReport report = pool.run(1000);

    // Then
    assertThat(report.addresses()).isEmpty();
    assertThat(report.interfaces().getFirst().addresses()).contains(IpPrefix.of(HELD));
  }

  @Test
  void newInstanceIsPassiveAndReloadsOnce() throws IOException {
    // Given
    pool.begin(USED);
    var second = new Instance(IpAddress.of("192.0.2.201"), 61, SEATS);
    pool.capacity(config(List.of(INSTANCE, second), use()).text());

    // When
    pool.run(1000);

    // Then
    assertThat(pool.node.done).containsOnlyOnce("kill -HUP 7");
    assertThat(root.resolve("run/mainstay/released-192.0.2.201")).hasContent("0");
    assertThat(pool.isReleased()).isTrue();
  }

  @Test
  void keepalivedWithoutInotifyGetsNoAddressAndReloadsLessAndLessOften() throws IOException {
    // Given
    pool.begin(USED);
    Files.createFile(root.resolve("run/mainstay/no-inotify-watches"));

    // When
    PoolReport report = pool.run(10_000);

    // Then
    assertThat(report.problem()).contains("fs.inotify.max_user_watches");
    assertThat(pool.isReleased()).isFalse();
    assertThat(pool.node.done).filteredOn("kill -HUP 7"::equals).hasSize(3);
  }

  @Test
  void addressIsReleasedAgainWhenKeepalivedHasInotify() throws IOException {
    // Given
    pool.begin(USED);
    Path note = Files.createFile(root.resolve("run/mainstay/no-inotify-instances"));
    pool.run(2000);
    Files.delete(note);

    // When
    PoolReport report = pool.run(2000);

    // Then
    assertThat(report.problem()).isEmpty();
    assertThat(pool.isReleased()).isTrue();
  }

  @ParameterizedTest(name = "{0} becomes {1}")
  @CsvSource({
    "end, '', it does not begin",
    "slot=0, slot=1, another slot",
    "id=60, id=0, router id 0",
    "192.0.2.200, 2001:db8::1, another address family",
    "id=60, id=61, no such interface"
  })
  void refusedTextKeepsLastGoodOne(String good, String bad, String problem) throws IOException {
    // Given
    pool.begin(USED);
    pool.node.outputs.put("keepalived --config-test", "Error: no such interface");
    pool.capacity(USED.text().replace(good, bad));

    // When
    PoolReport report = pool.run(100);

    // Then
    assertThat(report.problem()).contains(problem);
    assertThat(report.configHash()).isEqualTo(ConfigHash.of(USED.text()));
    assertThat(pool.isReleased()).isTrue();
  }

  @Test
  void restartedAgentMovesNothing() throws IOException {
    // Given
    pool.proxyAnswers.put(31000, new Answer(200, "{\"localEndpoints\": 1}"));
    pool.begin(config(List.of(INSTANCE), use(31000)));
    pool.node.add(HELD, "eth0");
    PoolReport before = pool.run(50);
    pool.proxyAnswers.clear();
    Files.delete(PoolAgent.offered(root).resolve(PoolConfig.KEY));
    pool.startAgent();

    // When
    PoolReport after = pool.run(50);

    // Then
    assertThat(after).isEqualTo(before);
    assertThat(pool.isReleased()).isTrue();
    assertThat(pool.node.done).doesNotContain("kill -HUP 7");
  }

  @ParameterizedTest(name = "state {0} for {1} ms: {2} addresses")
  @CsvSource({"Z, 300, 1", "Z, 1100, 0", "T, 1100, 0", "S, 9000, 1"})
  void failedKeepalivedLosesAddresses(char state, int millis, int left) throws IOException {
    // Given
    pool.begin(USED);
    pool.node.add(HELD, "eth0");
    pool.node.processes.put(8L, state);
    pool.node.neighbours.put(ADDRESS, List.of("02:00:00:00:00:12"));

    // When
    pool.run(millis);

    // Then
    assertThat(pool.node.addresses()).hasSize(left);
  }

  @Test
  void hashWaitsForKeepalived() throws IOException {
    // Given
    pool.capacity(USED.text());

    // When
    PoolReport report = pool.run(4000);

    // Then
    assertThat(report.configHash()).isEmpty();
    assertThat(report.problem()).startsWith("keepalived is not running");
  }

  @Test
  void nodeWithoutSeatHandsOverAndThenStopsKeepalived() throws IOException {
    // Given
    pool.begin(USED);
    pool.node.add(HELD, "eth0");
    pool.run(50);
    String text = config(List.of(new Instance(ADDRESS, 60, SEATS.subList(1, 2))), use()).text();
    pool.capacity(text);
    PoolReport holding = pool.run(500);
    String filter = pool.node.loaded.getLast();
    pool.node.remove(HELD, "eth0");

    // When
    PoolReport report = pool.run(100);

    // Then
    assertThat(holding.configHash()).isEqualTo(ConfigHash.of(USED.text()));
    assertThat(filter).contains(ADDRESS.toString());
    assertThat(report.configHash()).isEqualTo(ConfigHash.of(text));
    assertThat(pool.isReleased()).isFalse();
    assertThat(pool.node.done).endsWith("kill -TERM 7");
    assertThat(pool.node.loaded).endsWith(NO_TABLE);
  }

  @Test
  void savedCopyOfTheFilterIsReplacedOnce() throws IOException {
    // Given
    pool.begin(USED);
    pool.node.loaded.clear();
    pool.node.stamp = "other";

    // When
    pool.run(4500);

    // Then
    assertThat(pool.node.loaded).hasSize(1);
    assertThat(pool.isReleased()).isTrue();
  }

  @ParameterizedTest(name = "{0} rules: written {1} times")
  @CsvSource({"8, 0", "0, 1", "7, 1"})
  void filterIsWrittenOnlyIfDamaged(int rules, int writes) throws IOException {
    // Given
    pool.begin(USED);
    pool.node.loaded.clear();
    pool.node.rules = rules;

    // When
    pool.run(2000);

    // Then
    assertThat(pool.node.loaded).hasSize(writes);
    assertThat(pool.isReleased()).isTrue();
  }

  @ParameterizedTest(name = "address {0}, keepalived {1}: ends {2}")
  @CsvSource({"true, false, false", "false, true, false", "false, false, true"})
  void filterOutlastsAddresses(boolean held, boolean runs, boolean ends) throws IOException {
    // Given
    pool.begin(USED);
    pool.node.add(held ? HELD : "192.0.2.50/24", "eth0");
    pool.node.processes.put(8L, runs ? 'S' : ' ');
    pool.run(50);

    // When
    boolean ended = pool.agent.end();

    // Then
    assertThat(ended).isEqualTo(ends);
    assertThat(pool.node.loaded.getLast().equals(NO_TABLE)).isEqualTo(ends);
    assertThat(pool.isReleased()).isEqualTo(!ends);
  }

  @Test
  void writesFilter() throws IOException {
    // Given
    Golden golden = Golden.of("pool", "nftables");
    var ports = Stream.of("80/TCP", "53/UDP", "9/SCTP").map(ServicePort::of).toList();

    // When
    String table =
        new FilterTable(new PoolSlot(1), Family.IPV4)
            .replace(Map.of(ADDRESS, ports, IpAddress.of("192.0.2.201"), List.of()));
    String ipv6 =
        new FilterTable(new PoolSlot(1), Family.IPV6)
            .replace(
                Map.of(
                    IpAddress.of("2001:db8::200"),
                    ports,
                    IpAddress.of("2001:db8::201"),
                    List.of()));

    // Then
    golden.expect("filter.nft", table);
    golden.expect("filter-ipv6.nft", ipv6);
    golden.expectNoOtherFiles();
    assertThat(table.lines().filter(line -> line.matches(".* (accept|drop)")))
        .hasSize(FilterTable.RULES);
  }
}
