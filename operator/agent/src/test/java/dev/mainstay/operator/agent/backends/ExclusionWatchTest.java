package dev.mainstay.operator.agent.backends;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the agent of cp-1 makes of the pages of the three replicas. */
class ExclusionWatchTest {
  private static final String OK = "HTTP/1.1 200 OK\r\n\r\n";
  private static final List<String> REPLICAS = List.of("127.0.0.1", "192.0.2.12", "192.0.2.13");

  private final FakeNode node = new FakeNode();
  private final FakeLoadBalancers balancers = new FakeLoadBalancers();
  private final AtomicBoolean selfExcluded = new AtomicBoolean();
  private ReplicaSource<ExcludedNodes> source;
  private ApiServers servers;
  private ExclusionWatch watch;

  @BeforeEach
  void start(@TempDir Path run) throws IOException {
    keepalived().activate(run);
    EndpointAgentContext machine = node.machine(run);
    source = ReplicaSource.excluded(machine, 9430, balancers::backends);
    servers = new ApiServers(machine, balancers, Runnable::run);
    // An exclusion needs no alternative.
    servers.update(new BackendStates(balancers.backends(), Set.of("cp-1", "cp-2", "cp-3"), true));
    watch = new ExclusionWatch(machine, servers, selfExcluded::set);
  }

  @ParameterizedTest(name = "{0}, {1}, {2}")
  @CsvSource(
      textBlock =
          """
          # OWN, SECOND, THIRD, DISABLED,       GIVES UP
          '',    ,       ,      '',             false
          cp-3,  ,       ,      cp-3,           false
          cp-1,  ,       ,      cp-1 cp-2 cp-3, true
          '',    cp-3,   cp-3,  '',             false
          ,      cp-3,   cp-3,  cp-3,           false
          ,      cp-1,   cp-1,  cp-1 cp-2 cp-3, true
          ,      cp-1,   ,      '',             false
          ,      cp-1,   '',    '',             false
          ,      cp-2 cp-3,      cp-2 cp-3,      '',             false
          ,      cp-1 cp-2 cp-3, cp-1 cp-2 cp-3, '',             false
          ,      cp-3 other,     cp-3 other,     cp-3,           false
          cp-2 cp-3, ,           ,               cp-2 cp-3,      false
          """)
  void ownReplicaDecidesOrTwoOthers(
      String own, String second, String third, String disabled, boolean givesUp) {
    // Given
    replicasSay(own, second, third);

    // When
    run(1000);

    // Then
    assertThat(String.join(" ", balancers.disabled)).isEqualTo(disabled);
    assertThat(balancers.ended).isEqualTo(balancers.disabled);
    assertThat(selfExcluded.get()).isEqualTo(givesUp);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "end\n",
        "mainstay-excluded 1\n",
        "mainstay-excluded 1\nnode cp-3\n",
        "mainstay-excluded 2\nnode cp-3\nend\n",
        "mainstay-excluded 1\nnode cp-3&action=stop\nend\n"
      })
  void otherPageIsNoAnswer(String page) {
    assertThat(ExcludedNodes.parse(page)).isEmpty();
  }

  @Test
  void lineOfAnotherKindIsIgnored() {
    assertThat(ExcludedNodes.parse("mainstay-excluded 1\nnew 1\nnode cp-3\nend\n"))
        .contains(new ExcludedNodes(Set.of("cp-3")));
  }

  @Test
  void newLoadBalancerIsToldAgain() {
    // Given
    excludeThirdNode();

    // When
    balancers.disabled.clear();
    run(1000);

    // Then
    assertThat(balancers.disabled).containsExactly("cp-3");
  }

  @Test
  void exclusionOutlastsARestartOfTheReplicasButNotTheirRemoval() {
    // Given
    excludeThirdNode();

    // When
    node.answers.clear();
    run(ReplicaSource.KEEP_MILLIS / 2);

    // Then
    assertThat(balancers.disabled).containsExactly("cp-3");
    run(ReplicaSource.KEEP_MILLIS);
    assertThat(balancers.disabled).isEmpty();
  }

  @Test
  void endIsRepeatedUntilTheLoadBalancersHaveTakenIt() {
    // Given
    excludeThirdNode();
    replicasSay("");
    balancers.frozen = true;
    run(3000);

    // When
    balancers.frozen = false;
    run(1000);

    // Then
    assertThat(balancers.disabled).isEmpty();
    assertThat(watch.excluded()).isEqualTo(ExcludedNodes.NONE);
  }

  @Test
  void newAgentUndoesWhatAnEarlierOneLeftAndThenSendsNothing() {
    // Given
    balancers.disabled.add("cp-2");

    // When
    run(10_000);

    // Then
    assertThat(balancers.disabled).isEmpty();
    assertThat(balancers.enableCommands).isEqualTo(3);
  }

  private void excludeThirdNode() {
    replicasSay("cp-3");
    run(1000);
  }

  /** Null for a replica that is silent. */
  private void replicasSay(String... excluded) {
    for (int i = 0; i < excluded.length; i++) {
      if (excluded[i] != null) {
        var nodes =
            new ExcludedNodes(excluded[i].isEmpty() ? Set.of() : Set.of(excluded[i].split(" ")));
        node.answers.put(REPLICAS.get(i) + ":9430/excluded", OK + nodes.page());
      }
    }
  }

  private void run(int millis) {
    for (int passed = 0; passed < millis; passed += 1000) {
      watch.step(source.next());
      servers.enforce();
      node.sleep(1000);
    }
  }
}
