package dev.mainstay.operator.endpoint.facts;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataPlanesTest {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          WRITTEN,   STATE,  PRESENT, INTERFACE, AWAITING, AT FIRST, LATER
          cp-1,      MASTER, true,    eth0,      false,    true,     true
          cp-1,      BACKUP, false,   eth0,      false,    true,     true
          cp-1,      FAULT,  false,   eth0,      false,    true,     false
          cp-1,      FAULT,  true,    eth0,      false,    true,     true
          cp-1,      FAULT,  true,    lo,        false,    true,     false
          cp-1,      INIT,   true,    eth0,      true,     false,    false
          # cp-2 is silent
          cp-2,      FAULT,  false,   eth0,      false,    true,     true
          # the ConfigMap was deleted
          '',        MASTER, true,    eth0,      false,    true,     true
          """)
  void addressIsServedUntilEveryNodeHasDeniedItForAWhile(
      String written,
      String state,
      boolean present,
      String nic,
      boolean awaiting,
      boolean atFirst,
      boolean later) {
    // Given
    var nanos = new AtomicLong();
    var idle = new Stopwatch<IpAddress>(nanos::get);
    var vrrp = new NodeReport.Vrrp(VIP, nic, state, null, present);
    var report =
        new NodeReport("cp-1", List.of(vrrp), null, Map.of(), List.of(), List.of(), true, null);
    var agents =
        new DataPlanes.Agents(
            NodeConfigs.read(
                written.isEmpty()
                    ? Map.of()
                    : Map.of(written, "# mainstay instance address=" + VIP + "/32")),
            Map.of("cp-1", report),
            awaiting);
    var own =
        new RunningConfig(
            written.isEmpty() ? Set.of() : Set.of(VIP),
            Set.of(),
            Optional.empty(),
            Optional.empty());

    // When
    DataPlanes before = DataPlanes.of(own, Map.of(), agents, idle);
    nanos.set(DataPlanes.IDLE.toNanos());
    DataPlanes after = DataPlanes.of(own, Map.of(), agents, idle);

    // Then
    assertThat(before.serving().contains(VIP)).isEqualTo(atFirst);
    assertThat(after.serving().contains(VIP)).isEqualTo(later);
  }
}
