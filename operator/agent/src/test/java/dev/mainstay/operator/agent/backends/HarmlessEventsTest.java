package dev.mainstay.operator.agent.backends;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.testing.Seeded;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each standing condition meets each passing event, twice in a row. The address stays, as with the
 * profile Relaxed; a faster profile only moves it sooner.
 */
class HarmlessEventsTest {
  private static final int SETTLE_MILLIS = 12_000;

  private static final List<String> CONDITIONS =
      List.of(
          "nothing:1",
          "port 9443 blocked:2345",
          "port 9443 blocked:2",
          "port 6443 blocked:2345",
          "dead:3",
          "dead:3,port 9443 blocked:2345",
          "older HAProxy:1",
          "no anonymous access:12345",
          "drained:1",
          "drained:2",
          "bad certificate:2",
          "slow disk:1",
          "slow:2");

  private static final List<Event> EVENTS =
      List.of(
          new Event("link down:1", 1900, true),
          new Event("link down:1,agent restart:1", 1900, true),
          new Event("link down:1", 25_000, false),
          new Event("agent paused:1", 8000, true),
          new Event("HAProxy paused:1", 8000, true),
          new Event("agent paused:1,HAProxy paused:1,link down:1", 8000, true),
          new Event("slow:1", 20_000, true),
          new Event("slow:34", 20_000, true),
          new Event("slow:1345", 20_000, true),
          new Event("very slow:13", 20_000, true),
          new Event("no etcd:12345", 20_000, true),
          new Event("bad certificate:1345,slow disk:2", 3000, true),
          new Event("agent restart:1", 1000, true));

  private RunFolder files;

  /** {@code harmless}: whether all connections to working servers must survive it. */
  private record Event(String faults, int longestMillis, boolean harmless) {}

  @BeforeEach
  void configure(@TempDir Path run) throws IOException {
    keepalived().activate(run);
    files = new RunFolder(run);
  }

  @Seeded(5)
  void passingEventClosesNothingAndLeavesNothingBehind(int seed) {
    var random = new SplittableRandom(seed);
    for (String condition : CONDITIONS) {
      for (Event event : EVENTS) {
        int nodes = random.nextBoolean() ? 3 : 5;
        try (var holder = new SimulatedHolder(files, nodes)) {
          meet(holder, condition, event, random);
        }
      }
    }
  }

  private static void meet(
      SimulatedHolder holder, String condition, Event event, SplittableRandom random) {
    holder.set(condition, true);
    holder.threads.sleep(SETTLE_MILLIS + random.nextInt(5000));
    List<String> used = holder.used();
    List<String> closed = List.copyOf(holder.closed);

    for (int i = 0; i < 2; i++) {
      int longest = event.longestMillis();
      holder.set(event.faults(), true);
      holder.threads.sleep(i == 0 ? longest : random.nextInt(longest));
      holder.set(event.faults(), false);
      holder.threads.sleep(i == 0 ? random.nextInt(1000, 6000) : SETTLE_MILLIS);
    }

    String what = condition + " meets " + event;
    assertThat(holder.used()).as(what).isEqualTo(used);
    if (event.harmless()) {
      assertThat(holder.closed).as(what).isSubsetOf(closed);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # FAULTS                               | USED           | CLOSED
          bad certificate:2                      | cp-1 cp-3      | ''
          slow disk:2                            | cp-1 cp-3      | ''
          slow disk of another endpoint:2        | cp-1 cp-2 cp-3 | ''
          bad certificate:123                    | cp-1 cp-2 cp-3 | ''
          slow disk:123                          | cp-1 cp-2 cp-3 | ''
          bad certificate:2,slow disk:3          | cp-1 cp-3      | ''
          slow disk:2,dead:3                     | cp-1 cp-2      | cp-3
          slow disk:2,drained:3                  | cp-1 cp-2      | cp-3
          slow disk:2,drained:2                  | cp-1 cp-3      | cp-2
          bad certificate:2,drained:2            | cp-1 cp-3      | cp-2
          bad certificate:2,dead:3               | cp-1           | cp-3
          bad certificate:2,no etcd:13           | cp-2           | ''
          bad certificate:2,drained:1,dead:3     | cp-1           | cp-3
          """)
  void exclusionsDoNotAddUpAndEndWithTheirCause(String faults, String used, String closed) {
    try (var holder = new SimulatedHolder(files, 3)) {
      holder.threads.sleep(2000);
      holder.set(faults, true);
      holder.threads.sleep(20_000);

      assertThat(String.join(" ", holder.used())).isEqualTo(used);
      assertThat(String.join(" ", new TreeSet<>(holder.closed))).isEqualTo(closed);

      holder.set(faults, false);
      holder.threads.sleep(SETTLE_MILLIS);

      assertThat(holder.used()).hasSize(3);
    }
  }

  /** The control: the simulation does close connections. */
  @ParameterizedTest(name = "{1} with {0}")
  @CsvSource({
    "nothing:1, dead:2, 2000",
    "port 9443 blocked:23, dead:2, 2000",
    "no anonymous access:123, dead:2, 2000",
    "drained:3, dead:2, 2000",
    "slow:3, dead:2, 2000",
    "slow disk:3, dead:2, 2000",
    "slow disk:2, dead:2, 2000",
    "bad certificate:2, no etcd:2, 13000",
    "dead:3, dead:2, 6000",
    "nothing:1, no etcd:2, 13000",
    "older HAProxy:1, no etcd:2, 13000"
  })
  void realFaultStillClosesConnections(String condition, String fault, int withinMillis) {
    try (var holder = new SimulatedHolder(files, 3)) {
      holder.set(condition, true);
      holder.threads.sleep(SETTLE_MILLIS);
      assertThat(holder.closed).doesNotContain("cp-2");

      holder.set(fault, true);
      holder.threads.sleep(withinMillis);

      assertThat(holder.closed).containsOnlyOnce("cp-2");
      assertThat(holder.used()).doesNotContain("cp-2").isNotEmpty();
    }
  }
}
