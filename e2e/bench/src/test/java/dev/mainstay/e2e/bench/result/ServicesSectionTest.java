package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.bench.result.ServiceResult.Churn;
import dev.mainstay.e2e.bench.result.ServiceResult.Figures;
import dev.mainstay.e2e.bench.result.ServiceResult.Growth;
import dev.mainstay.e2e.bench.result.ServiceResult.Idle;
import dev.mainstay.e2e.bench.result.ServiceResult.LargeCluster;
import dev.mainstay.e2e.bench.result.ServiceResult.Series;
import dev.mainstay.e2e.bench.result.ServiceResult.Sizes;
import dev.mainstay.e2e.bench.result.ServiceResult.Times;
import dev.mainstay.e2e.bench.result.ServiceRow.Provider;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServicesSectionTest {
  private static final List<ServiceResult> RESULTS =
      List.of(
          result(ServiceRow.OTHER_SERVICES, new Growth(120, 131)),
          result(
              ServiceRow.LARGE_RANGES,
              new Sizes(List.of(new Sizes.Size("32", 1, 40), new Sizes.Size("/24", 1.2, 40)))),
          result(ServiceRow.MANY_SERVICES, new Series(List.of(900L, 5001L, 1000L), 0)),
          result(ServiceRow.MANY_NODES, new LargeCluster(20, new Growth(100, 109))),
          result(ServiceRow.POWER, new Times(List.of(400L, 300L, 350L), 60_000)),
          result(ServiceRow.POWER_METALLB, new Times(List.of(3400L), 60_000)),
          result(ServiceRow.NO_API_KUBE_VIP, new Times(List.of(60_000L, 60_000L), 60_000)),
          result(ServiceRow.CHURN, new Churn(0, 0, 0, 9000)),
          result(
              ServiceRow.IDLE_LOCAL,
              new Idle(List.of(new Idle.Pod("a", 1.5, 40), new Idle.Pod("b", 2.5, 41)))));

  private static ServiceResult result(ServiceRow row, Figures figures) {
    return new ServiceResult(row, new Machine(2, 8000, "6.1"), figures);
  }

  @Test
  void tableHasEachResult() {
    // When
    String text = ServicesSection.table(RESULTS).markdown();

    // Then
    assertThat(text)
        .contains(
            "Measured with `make bench-services` on 2 cores, 8000 MiB memory, kernel 6.1.",
            """
            | what | provider | result |
            |---|---|---|
            | the holder loses its power, Local | Mainstay | 350 ms, 400 ms (3 runs) |
            | the holder loses its power, Local | MetalLB 0.16.2 | 3400 ms (1 run) |
            | the holder loses its power, Local, no API | kube-vip 1.2.1 | not within 60 s (2 runs) |
            | 50 Services created and deleted under load | Mainstay | 0 moves of other addresses, 0 of the API's; 0 of 9000 requests failed |
            | 64 addresses in use, idle, Local | Mainstay | a 1.5 %, 40 MiB; b 2.5 %, 41 MiB |
            | 5 000 Services of other types | Mainstay | 120 MiB before, 131 MiB after |
            | pools of three sizes with 5 Services each, idle | Mainstay | 32: 1.00 %, 40 MiB; /24: 1.20 %, 40 MiB |
            | Services created one after the other in a /24 | Mainstay | 3 Services, first answer: median 1000 ms, slowest 5001 ms; 0 moves of other addresses |
            | a new pool with the default selector among 500 Nodes | Mainstay | Ready after 20 s; the leader: 100 MiB before, 109 MiB after |

            """);
  }

  @Test
  void resultsAreReadAsTheyWereWritten(@TempDir Path folder) {
    // When
    new BenchFiles(folder).write(RESULTS);

    // Then
    assertThat(new BenchFiles(folder).services()).isEqualTo(RESULTS);
  }

  @ParameterizedTest
  @CsvSource({"KUBE_VIP, kube-vip", "METALLB, metallb"})
  void peerIsNamedWithTheVersionThatTheLabBuilds(Provider peer, String folder) {
    // When
    String version = peer.label().substring(peer.label().indexOf(' ') + 1);

    // Then
    assertThat(Checkout.root().resolve("e2e/lab/" + folder + "/go.mod"))
        .content()
        .contains("/" + folder + " v" + version + "\n");
  }
}
