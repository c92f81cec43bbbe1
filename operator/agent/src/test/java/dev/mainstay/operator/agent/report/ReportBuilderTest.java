package dev.mainstay.operator.agent.report;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.SnapshotBuilder;
import dev.mainstay.operator.agent.watchdog.KeepalivedWatchdog;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.Nic;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the agent reports to the operator. */
class ReportBuilderTest {
  private static final String SINCE = "2026-01-01T00:00:00.000Z";

  private final ReportBuilder report = new ReportBuilder("cp-1");

  @Test
  void reportsStateOfEachVirtualIp() {
    // When
    NodeReport told = next(at(0).state("MASTER").has("eth0", "192.0.2.100/32"), "", "now");

    // Then
    assertThat(told.vrrp()).containsExactly(new Vrrp(ADDRESS, "eth0", "MASTER", SINCE, true));
    assertThat(told.config()).isNotNull();
    assertThat(told.config().generation()).isEqualTo(7);
  }

  @Test
  void keepalivedThatHasNotReportedYetIsInitializing() {
    assertThat(next(at(0), "", "now").vrrp())
        .containsExactly(new Vrrp(ADDRESS, "eth0", "INIT", "now", false));
  }

  /** A keepalived that was killed cannot report it. */
  @Test
  void deadKeepalivedIsReportedAsStoppedSinceTheAgentNoticedIt() {
    next(at(0).state("MASTER"), KeepalivedWatchdog.NOT_RUNNING, "first");

    assertThat(next(at(1).state("MASTER"), KeepalivedWatchdog.NOT_RUNNING, "second").vrrp())
        .containsExactly(new Vrrp(ADDRESS, "eth0", "STOP", "first", false));
    assertThat(next(at(2).state("STOP"), KeepalivedWatchdog.NOT_RUNNING, "third").vrrp())
        .containsExactly(new Vrrp(ADDRESS, "eth0", "STOP", SINCE, false));
    assertThat(next(at(3).state("BACKUP"), "", "fourth").vrrp())
        .containsExactly(new Vrrp(ADDRESS, "eth0", "BACKUP", SINCE, false));
  }

  @ParameterizedTest(name = "interface ''{0}'': ''{1}''")
  @CsvSource({"eth0*, eth0*", "'a\"b', 'a\"b'", "caf\u00e9\u0007e, caf??e"})
  void interfaceNamesMayHaveUnusualCharacters(String name, String reported) {
    // When
    List<Nic> nics =
        ReportBuilder.interfaces(
            List.of(new Link(name, true, false, "02:0", prefixes("192.0.2.1/24"))));

    // Then
    assertThat(nics).containsExactly(new Nic(reported, "02:0", prefixes("192.0.2.1/24")));
  }

  @Test
  void reportsOnlyUsefulInterfacesAndNotTooMany() {
    List<Link> useless =
        List.of(
            new Link("lo", true, true, null, prefixes("127.0.0.1/8")),
            new Link("down", false, false, null, prefixes("192.0.2.1/24")),
            new Link("empty", true, false, null, prefixes()));
    List<IpPrefix> five = Collections.nCopies(5, IpPrefix.of("192.0.2.1/24"));
    List<Link> many =
        IntStream.range(0, 100).mapToObj(i -> new Link("e" + i, true, false, null, five)).toList();

    assertThat(ReportBuilder.interfaces(useless)).isEmpty();
    assertThat(ReportBuilder.interfaces(many)).flatMap(Nic::addresses).hasSize(256);
  }

  private NodeReport next(SnapshotBuilder snapshot, String fault, String now) {
    return report.next(
        snapshot.observe(), new ReportBuilder.Facts(fault, "", "", "", List.of(), false, ""), now);
  }
}
