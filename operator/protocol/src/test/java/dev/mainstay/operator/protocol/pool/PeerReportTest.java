package dev.mainstay.operator.protocol.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The text that the agents of a pool exchange. */
class PeerReportTest {
  private static final PeerReport REPORT =
      new PeerReport(
          "abc",
          Map.of(
              IpAddress.of("2001:db8::200"),
              new PeerReport.Candidate(PeerReport.Role.STANDBY, Set.of(Impairment.values()), -7)));

  @Test
  void readsWhatItWrites() {
    assertThat(PeerReport.read(REPORT.text())).contains(REPORT);
  }

  @Test
  void peerWithAnUnknownImpairmentIsNotCompared() {
    assertThat(PeerReport.read(REPORT.text().replace("CORDONED", "NEWER")))
        .contains(new PeerReport("abc", Map.of()));
  }

  @Test
  void pageOfAnotherProgramIsNoReport() {
    assertThat(PeerReport.read("ok")).isEmpty();
  }
}
