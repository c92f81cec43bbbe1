package dev.mainstay.operator.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every harmless standing condition meets every passing event, on the holder and on all nodes. The
 * seed draws the moment, the duration and the profile.
 */
class PassingEventsTest {
  /** The kubelet's back-off, or the 30 seconds of a node that was deaf. */
  private static final int PROBATION_SECONDS = 45;

  /** Deaf nodes withdraw for some seconds, to find out whether a peer takes over. */
  private static final int TRY_MILLIS = 10_000;

  @TempDir private Path root;

  enum Condition {
    NONE,
    BLOCKED_PORT,
    DEAD_NODE,
    LAST_SURVIVOR,
    CORDONED_PEER,
    LATE_STRANGER
  }

  enum Event {
    STALLED_KEEPALIVED,
    HUNG_KEEPALIVED,
    SWITCH_OUTAGE,
    AGENT_RESTART,
    DEAFNESS
  }

  static List<Arguments> cases() {
    List<Arguments> cases = new ArrayList<>();
    for (Condition condition : Condition.values()) {
      for (Event event : Event.values()) {
        cases.add(Arguments.of(condition, event, List.of("a"), cases.size()));
        cases.add(Arguments.of(condition, event, PoolNetwork.NAMES, cases.size()));
      }
    }
    return cases;
  }

  @ParameterizedTest(name = "{0} and {1} on {2}, seed {3}")
  @MethodSource("cases")
  void eventLeavesNoTrace(Condition condition, Event event, List<String> nodes, int seed)
      throws IOException {
    // Given
    var random = new Random(seed);
    var pool = new PoolNetwork(root);
    pool.intervalMillis = List.of(50, 100, 1000).get(random.nextInt(3));
    pool.start();
    establish(pool, condition);
    pool.run(4000 + 100 * random.nextInt(10));
    List<String> before = service(pool);
    pool.vacantMillis = 0;

    // When
    set(pool, event, nodes, true);
    pool.run((event == Event.HUNG_KEEPALIVED ? 12_000 : 4000) + 100 * random.nextInt(20));
    set(pool, event, nodes, false);
    int seconds = 0;
    do {
      pool.run(3000);
      seconds += 3;
    } while (seconds < PROBATION_SECONDS && !service(pool).equals(before));

    // Then
    assertThat(service(pool)).isEqualTo(before);
    assertThat(pool.answering()).hasSize(1).containsExactlyElementsOf(pool.holders);
    // A stranger's answer counts as a takeover from a failed keepalived.
    boolean fails = event == Event.STALLED_KEEPALIVED || event == Event.HUNG_KEEPALIVED;
    if (!fails || condition != Condition.LATE_STRANGER) {
      assertThat(pool.vacantMillis).isLessThanOrEqualTo(event == Event.DEAFNESS ? TRY_MILLIS : 0);
    }
  }

  private static void establish(PoolNetwork pool, Condition condition) {
    switch (condition) {
      case NONE -> {}
      case BLOCKED_PORT -> pool.portOpen = false;
      case DEAD_NODE -> pool.off.add("b");
      case LAST_SURVIVOR -> pool.off.addAll(List.of("b", "c"));
      case CORDONED_PEER -> pool.cordoned.add("c");
      case LATE_STRANGER -> pool.strangers.add("stranger");
    }
  }

  private static void set(PoolNetwork pool, Event event, List<String> nodes, boolean on)
      throws IOException {
    for (String name : nodes) {
      PoolNode one = pool.node(name);
      switch (event) {
        case STALLED_KEEPALIVED -> one.node.processes.replaceAll((_, _) -> on ? 'T' : 'S');
        case HUNG_KEEPALIVED -> one.node.processes.replaceAll((_, state) -> on ? 'T' : state);
        case SWITCH_OUTAGE -> pool.plug(name, !on);
        case DEAFNESS -> one.wire.deaf = on;
        case AGENT_RESTART -> {
          if (on) {
            pool.withoutAgent.add(name);
          } else {
            pool.withoutAgent.remove(name);
            one.startAgent();
          }
        }
      }
    }
  }

  /**
   * The states, problems and numbers of addresses of the living nodes, whichever of them is the
   * holder.
   */
  private static List<String> service(PoolNetwork pool) {
    return PoolNetwork.NAMES.stream()
        .filter(name -> !pool.off.contains(name))
        .map(
            name ->
                "%s %s %s"
                    .formatted(
                        pool.reports.get(name).addresses(),
                        pool.reports.get(name).problem(),
                        pool.node(name).node.addresses().size()))
        .sorted()
        .toList();
  }
}
