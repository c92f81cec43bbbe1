package dev.mainstay.operator.backup.restore;

import static dev.mainstay.operator.backup.restore.MockNode.MONTHS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.Seeded;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Random commands, interruptions and pauses after a restore. {@code -Dseeds=100} tries more. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
class RandomCommandsTest {
  private static final int STEPS = 10;
  private static final List<String> COMMANDS =
      List.of(
          "stop",
          "start",
          "undo",
          "undo",
          "undo STAMP",
          "now",
          "now --yes",
          "rebuild --yes",
          "rejoin");

  private final List<String> log = new ArrayList<>();

  @Seeded(2)
  void noDataIsLostOrReplacedWithoutConsent(int seed, @TempDir Path folder) throws Exception {
    // Given
    var random = new SplittableRandom(seed);
    var nodes = new ArrayList<History>();
    for (var node : MockNode.three(folder)) {
      node.load(nodes.isEmpty() ? "b76dcc32/now" : "b410acc0/rejoin");
      nodes.add(new History(node));
    }

    // When
    for (int i = 0; i < STEPS; i++) {
      if (random.nextInt(3) == 0) {
        log.add("months pass");
        for (var node : nodes) {
          node.pause();
        }
      }
      step(nodes, random);
    }

    // Then
    for (var node : nodes) {
      node.assertEveryStateComesBack();
    }
  }

  private static void step(List<History> nodes, SplittableRandom random) throws Exception {
    var node = pick(nodes, random);
    var others = nodes.stream().filter(other -> other != node).toList();
    var command = pick(COMMANDS, random);
    if (command.equals("undo STAMP")) {
      command = undo(pick(List.copyOf(node.mock.states().keySet()), random));
    } else if (command.equals("rejoin")) {
      command += " " + pick(others, random).name();
    } else if (command.endsWith("--yes") && random.nextInt(4) > 0) {
      // By chance alone, the other nodes would hardly ever be stopped.
      for (var other : others) {
        other.run(command.startsWith("now") ? "stop" : "stop --for=" + node.name(), "");
      }
    }
    node.run(command, random.nextInt(3) == 0 ? "after " + random.nextInt(1, 7) : "");
  }

  private static String undo(String folder) {
    return folder.replaceFirst("member[.a-z]*-?", "undo ").strip();
  }

  private static <T> T pick(List<T> list, SplittableRandom random) {
    return list.get(random.nextInt(list.size()));
  }

  /** What the user knows of one node. It never reads the journal. */
  private final class History {
    private final MockNode mock;
    private final Set<String> all = new HashSet<>();

    /** Where a bare undo may lead: to what was replaced or asked for since the last pause. */
    private final Set<String> agreed = new HashSet<>();

    private String lastUsed;

    History(MockNode mock) throws Exception {
      this.mock = mock;
      all.addAll(mock.states().values());
      agreed.addAll(all);
      lastUsed = mock.current();
    }

    String name() {
      return mock.node().name();
    }

    void pause() throws Exception {
      mock.age(MONTHS);
      agreed.clear();
    }

    void run(String command, String killAt) throws Exception {
      var before = mock.states();
      var old = mock.current();
      var result = mock.runKilledAt(killAt, command);
      log.add("%n%s: %s (%s) ended with %s".formatted(name(), command, killAt, result.status()));
      var why = log + "\n" + result.output();
      assertThat(result.output()).as(why).doesNotContain("Error: line");

      if (command.endsWith("--yes") || command.startsWith("rejoin")) {
        if (old.isEmpty() || !mock.states().equals(before)) {
          agreed.add(lastUsed);
        }
        if (!mock.current().isEmpty() && mock.states().size() > before.size()) {
          mock.write("state " + log.size());
        }
      } else if (command.startsWith("undo ")) {
        before.keySet().stream()
            .filter(f -> undo(f).equals(command))
            .map(before::get)
            .forEach(agreed::add);
      } else if (!command.equals("undo") || agreed.isEmpty()) {
        assertThat(mock.states()).as(why).isEqualTo(before);
      } else if (!mock.current().equals(old) && !mock.current().isEmpty()) {
        assertThat(mock.current()).as(why).isIn(agreed);
      }

      assertThat(mock.states().values()).as(why).containsAll(all);
      if (!mock.current().isEmpty()) {
        lastUsed = mock.current();
        all.add(lastUsed);
      }
    }

    void assertEveryStateComesBack() throws Exception {
      var states = mock.states();
      states.remove("member");
      for (var state : states.entrySet()) {
        run(undo(state.getKey()), "");
        assertThat(mock.current()).as("%s", log).isEqualTo(state.getValue());
      }
    }
  }
}
