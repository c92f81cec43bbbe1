package dev.mainstay.operator.agent;

import static dev.mainstay.operator.agent.node.ConfigBuilder.kubeVip;
import static dev.mainstay.operator.agent.node.ConfigBuilder.vrrp;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.mainstay.operator.agent.config.ConfigFolder;
import dev.mainstay.operator.agent.node.ConfigBuilder;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.FakeArp;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.report.HostFiles;
import dev.mainstay.operator.agent.watchdog.SourceWatch;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole agent on a node in memory. Only its files are real. */
class AgentTest {
  private static final String CONFIG_TEST = "keepalived --config-test";

  @TempDir private Path folder;
  private final FakeNode node = new FakeNode();
  private Path run;
  private Path vip;
  private Agent agent;

  @BeforeEach
  void start() throws IOException {
    node.mac = "02:00:00:00:00:21";
    run = folder.resolve("run");
    vip = Files.createDirectories(folder.resolve("vip"));
    node.neighbours.put(ip("192.0.2.12"), List.of("02:00:00:00:00:12"));
    restart();
  }

  private void restart() throws IOException {
    EndpointAgentContext machine = node.machine(run);
    agent =
        new Agent(
            machine,
            new ConfigFolder(vip, "cp-1"),
            new HostFiles(folder.resolve("accepted"), folder.resolve("kubelet.conf")),
            new SourceWatch(machine, _ -> {}),
            () -> new FakeArp(node));
  }

  private void tell(String name, int generation) throws IOException {
    Files.writeString(vip.resolve(name + ".conf"), text(name, generation));
  }

  private static String text(String name, int generation) {
    return ConfigBuilder.keepalived().of(name, generation).text();
  }

  /** keepalived runs with the configuration in force, answers, and has this state. */
  private void keepalived(String state) throws IOException {
    Path configuration = run.resolve("keepalived.conf");
    if (Files.exists(configuration)) {
      Files.deleteIfExists(run.resolve("told.conf"));
      Files.createLink(run.resolve("told.conf"), configuration); // as the entrypoint does
    }
    Files.writeString(run.resolve("keepalived.pid"), "10\n");
    Files.writeString(run.resolve("vrrp.pid"), "11\n");
    Files.writeString(run.resolve("vrrp/192.0.2.100"), state + " 2026-01-01T00:00:00.000Z\n");
    node.processes.put(10L, 'S');
    node.processes.put(11L, 'S');
  }

  /** The first configuration comes into force, and keepalived starts with it. */
  private void begin(String state) throws IOException {
    tell("cp-1", 1);
    rounds(1);
    keepalived(state);
  }

  private void removeEndpoint() throws IOException {
    Files.writeString(vip.resolve("removed"), "true\nkeep 192.0.2.100/32");
    Files.delete(vip.resolve("cp-1.conf"));
    rounds(4);
  }

  private void hold() throws IOException {
    begin("MASTER");
    node.add("192.0.2.100/32", "eth0");
  }

  private void keepalivedDiesAndPeerTakesOver() {
    node.processes.clear();
    node.neighbours.put(ip("192.0.2.100"), List.of("02:00:00:00:00:12"));
  }

  private String rounds(int count) {
    NodeReport report = agent.round().report();
    for (int i = 1; i < count; i++) {
      node.sleep(1000);
      report = agent.round().report();
    }
    NodeReport.Config config = Objects.requireNonNull(report.config());
    return "generation %d refused '%s'".formatted(config.generation(), config.refused());
  }

  @Test
  void firstConfigurationComesIntoForce() throws IOException {
    // Given
    assertThat(rounds(1)).isEqualTo("generation 0 refused ''");

    // When
    tell("cp-1", 1);

    // Then
    assertThat(rounds(1)).isEqualTo("generation 1 refused ''");
    assertThat(run.resolve("keepalived.conf")).hasContent(text("cp-1", 1));
    assertThat(run.resolve("source-192.0.2.11")).hasContent("0\n");
  }

  @Test
  void runningKeepalivedReloadsNewConfiguration() throws IOException {
    // Given
    begin("BACKUP");

    // When
    tell("cp-1", 2);

    // Then
    assertThat(rounds(1)).isEqualTo("generation 2 refused ''");
    assertThat(node.done).contains("kill -HUP 10");
  }

  /** It has read the file just before the new one came into force. */
  @Test
  void keepalivedThatStartedWithOlderConfigurationReloads() throws IOException {
    // Given
    begin("BACKUP");
    node.processes.clear();
    tell("cp-1", 2);
    rounds(1);

    // When
    node.processes.putAll(Map.of(10L, 'S', 11L, 'S'));
    rounds(3);

    // Then
    assertThat(node.done.stream().filter("kill -HUP 10"::equals)).hasSize(1);
  }

  @Test
  void removesAddressOfDeadKeepalivedBetweenTwoRounds() throws IOException {
    // Given
    tell("cp-1", 1);
    keepalived("MASTER");
    rounds(1);
    node.add("192.0.2.100/32", "eth0");
    agent.watchKeepalived();

    // When
    keepalivedDiesAndPeerTakesOver();
    agent.watchKeepalived();
    node.sleep(900);
    agent.watchKeepalived();
    node.sleep(100);
    assertThat(node.addresses()).as("another node needs time to take over").isNotEmpty();
    agent.watchKeepalived();

    // Then
    assertThat(node.addresses()).isEmpty();
  }

  @Test
  void configurationThatKeepalivedRefusesIsTriedAgainAfterTenSeconds() throws IOException {
    // Given
    tell("cp-1", 1);
    rounds(1);
    tell("cp-1", 2);
    node.outputs.put(CONFIG_TEST, "Error (line 3) Unknown keyword");

    // Then
    assertThat(rounds(5)).isEqualTo("generation 1 refused 'Error (line 3) Unknown keyword'");
    assertThat(node.log.stream().filter(line -> line.contains("keeping the last valid one")))
        .hasSize(1);
    node.outputs.clear();
    assertThat(rounds(5)).startsWith("generation 1");
    assertThat(rounds(3)).isEqualTo("generation 2 refused ''");
  }

  @Test
  void lastConfigurationStaysInUseWhileFolderIsFull() throws IOException {
    // Given
    assumeTrue(Files.exists(Path.of("/dev/full")), "this system has no /dev/full");
    tell("cp-1", 1);
    rounds(1);

    // When
    tell("cp-1", 2);
    Files.createSymbolicLink(run.resolve("candidate.conf"), Path.of("/dev/full"));

    // Then
    assertThat(rounds(1))
        .isEqualTo("generation 1 refused '" + run + " cannot be written: No space left on device'");
    assertThat(rounds(1)).isEqualTo("generation 2 refused ''");
  }

  /** Addresses that keepalived already runs are not affected. */
  @Test
  void configurationWithNewAddressWaitsUntilHolderIsHeard() throws IOException {
    // Given
    tell("cp-2", 1);
    tell("cp-1", 1);
    node.answers.put("192.0.2.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-2 3\n");
    String reason = "no VRRP (IP protocol 112) arrives from cp-2, which has 192.0.2.100";

    // Then
    assertThat(rounds(1)).isEqualTo("generation 0 refused '" + reason + "'");
    node.outputs.put("nft list table", "packets 1 bytes 40");
    node.sleep(10_000);
    assertThat(rounds(1)).isEqualTo("generation 1 refused ''");
    node.outputs.clear();
    tell("cp-1", 2);
    assertThat(rounds(1)).isEqualTo("generation 2 refused ''");
  }

  @Test
  void keepalivedDoesNotStartWhileForeignMachineHasTheAddress() throws IOException {
    // Given
    node.neighbours.put(ip("192.0.2.100"), List.of("02:00:00:00:00:99"));

    // When
    tell("cp-1", 1);

    // Then
    assertThat(rounds(1)).contains("a machine that is none of the nodes has 192.0.2.100, too");
  }

  @Test
  void addressThatWasAddedByHandMovesToKeepalivedWithoutGap() throws IOException {
    // Given
    node.add("192.0.2.100/24", "eth0");
    tell("cp-1", 1);

    // When
    rounds(2);

    // Then
    assertThat(node.addresses()).containsExactly("192.0.2.100/24 eth0", "192.0.2.100/32 lo");
    keepalived("MASTER");
    node.add("192.0.2.100/32", "eth0");
    rounds(1);
    assertThat(node.addresses()).containsExactly("192.0.2.100/32 eth0");
  }

  @Test
  void restartedAgentStillAnswersForAddressThatWasAddedByHand() throws IOException {
    // Given
    node.add("192.0.2.100/24", "eth0");
    begin("BACKUP");
    node.done.clear();

    // When
    restart();
    rounds(1);

    // Then
    assertThat(node.done).anyMatch(c -> c.startsWith("add 192.0.2.100/32 to lo"));
    keepalived("MASTER");
    node.add("192.0.2.100/32", "eth0");
    rounds(1);
    assertThat(node.addresses()).containsExactly("192.0.2.100/32 eth0");
  }

  /** The endpoint is removed before keepalived has taken the address over. */
  @Test
  void addressThatWasAddedByHandSurvivesRemoval() throws IOException {
    // Given
    node.add("192.0.2.100/24", "eth0");
    begin("BACKUP");

    // When
    removeEndpoint();

    // Then
    assertThat(node.addresses())
        .contains("192.0.2.100/32 eth0")
        .doesNotContain("192.0.2.100/32 lo");
  }

  /** The search for the holder of a second address takes seconds. */
  @Test
  void deadKeepalivedLosesAddressWhileAgentSearchesForHolderOfAnother() throws IOException {
    // Given
    hold();
    String both =
        ConfigBuilder.keepalived(vrrp("192.0.2.100", "eth0", 86), vrrp("192.0.2.101", "eth0", 86))
            .text();
    Files.writeString(vip.resolve("cp-2.conf"), both);
    Files.writeString(vip.resolve("cp-1.conf"), both);

    // When
    keepalivedDiesAndPeerTakesOver();
    agent.round();

    // Then
    assertThat(node.addresses()).isEmpty();
  }

  @Test
  void secondNodeWithTheAddressGivesItUp() throws IOException {
    // Given
    node.add("192.0.2.100/32", "eth0");
    tell("cp-2", 1);
    tell("cp-1", 1);

    // When
    rounds(1);

    // Then
    assertThat(node.addresses()).isEmpty();
  }

  /** Somebody may have deleted the ConfigMap. */
  @Test
  void emptyFolderDoesNotEndKeepalived() throws IOException {
    // Given
    begin("MASTER");

    // When
    Files.delete(vip.resolve("cp-1.conf"));

    // Then
    assertThat(rounds(20)).isEqualTo("generation 1 refused ''");
  }

  @Test
  void keepalivedStopsOnNodeThatLeaves() throws IOException {
    // Given
    tell("cp-1", 1);
    rounds(1);
    tell("cp-2", 1);
    keepalived("BACKUP");
    node.add("192.0.2.100/32", "eth0");

    // When
    Files.delete(vip.resolve("cp-1.conf"));

    // Then
    assertThat(rounds(2)).startsWith("generation 1");
    assertThat(rounds(2)).startsWith("generation 0");
    assertThat(node.done).contains("kill -TERM 10", "nft delete table ip mainstay_0");
    assertThat(node.addresses()).isEmpty();
    assertThat(run.resolve("keepalived.conf")).doesNotExist();
    assertThat(run.resolve("vrrp")).isEmptyDirectory();
  }

  @Test
  void addressThatTheClusterUsesStaysAfterRemoval() throws IOException {
    // Given
    hold();

    // When
    removeEndpoint();

    // Then
    assertThat(node.addresses()).containsExactly("192.0.2.100/32 eth0");
  }

  @Test
  void restartedAgentGoesOnWithTheConfigurationInForce() throws IOException {
    // Given
    begin("MASTER");
    node.done.clear();

    // When
    restart();

    // Then
    assertThat(rounds(1)).isEqualTo("generation 1 refused ''");
    assertThat(node.done).doesNotContain("kill -HUP 10");
  }

  @Test
  void addressesOfDeadKeepalivedAreRemoved() throws IOException {
    // Given
    hold();

    // When
    keepalivedDiesAndPeerTakesOver();
    rounds(2);
    agent.watchKeepalived();

    // Then
    assertThat(node.addresses()).isEmpty();
    assertThat(agent.round().report().vrrp()).map(NodeReport.Vrrp::state).containsExactly("STOP");
  }

  /** Then no keepalived runs on the node, and that is no fault. */
  @Test
  void nodeWithWorkingKubeVipIsBackup() throws IOException {
    // Given
    rounds(2);
    node.answers.put("127.0.0.1:9445/", "HTTP/1.1 200 OK\r\n\r\n");

    // When
    Files.writeString(vip.resolve("cp-1.conf"), kubeVip("192.0.2.100", "eth0").text());
    rounds(2);

    // Then
    assertThat(agent.round().report().vrrp()).map(NodeReport.Vrrp::state).containsExactly("BACKUP");
  }

  @Test
  void reportSaysWhyApiServerIsDown() {
    // Given
    node.answers.put(
        "127.0.0.1:9441/status", "HTTP/1.1 200 OK\r\n\r\n{\"name\":\"cp-2\",\"up\":false}");
    node.answers.put(
        "127.0.0.1:9441/metrics",
        "HTTP/1.1 200 OK\r\n\r\n"
            + "haproxy_server_check_code{proxy=\"apiservers\",server=\"cp-2\"} 401\n");

    // When
    NodeReport report = agent.round().report();

    // Then
    assertThat(report.loadBalancers().get("a"))
        .extracting(NodeReport.LoadBalancer::checkCodes)
        .isEqualTo(Map.of("cp-2", 401));
  }

  @Test
  void adoptedIpv6AddressIsNeverASourceAndIsAnnounced() throws IOException {
    // Given
    node.add("2001:db8::100/64", "eth0");
    var both =
        ConfigBuilder.keepalived(
            vrrp("192.0.2.100", "eth0", 254), vrrp("2001:db8::100", "eth0", 254));
    Files.writeString(vip.resolve("cp-1.conf"), both.of("cp-1", 1).text());

    // When
    rounds(1);

    // Then
    assertThat(node.done)
        .containsSubsequence(
            "add 2001:db8::100/128 to lo lasting 10",
            "remove 2001:db8::100/64 from eth0",
            "add 2001:db8::100/128 to eth0",
            "advertise 2001:db8::100 on eth0");
  }

  /** All times of the rules come from a clock that never jumps. */
  @Test
  void clockThatJumpsChangesNothing() throws IOException {
    // Given
    hold();
    Files.writeString(run.resolve("json/keepalived.json"), "{}");

    // When
    node.date = "1970-01-01";
    rounds(1);
    node.date = "2036-01-01";
    rounds(1);

    // Then
    assertThat(node.addresses()).containsExactly("192.0.2.100/32 eth0");
    assertThat(node.done).noneMatch(command -> command.startsWith("kill -KILL"));
  }
}
